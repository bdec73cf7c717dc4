package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.kms.vault.transit.TransitCryptography.EMPTY;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.hash;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.keyType;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.operations;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.word;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Transit's signatures, HMACs and CMACs, and their verification. */
final class TransitSignatures {
    private static final Batch SIGNATURES = new Batch(200, result -> result.put("key_version", 0));
    private static final Batch OTHERS = new Batch(200, result -> result.put("valid", false));

    private static final MechanismChoice CMAC = new MechanismChoice(Algorithm.AES_CMAC, null);
    private static final int CMAC_BYTES = 16;
    private static final int ED25519_SIGNATURE_BYTES = 64;

    /** Options that Vault reads only from the request, and silently ignores in the items of a batch. */
    private static final List<String> OF_THE_REQUEST = List.of(
            "prehashed", "hash_algorithm", "algorithm", "signature_algorithm", "marshaling_algorithm", "salt_length");

    /** How a request signs, or has signed. */
    private record Options(MechanismChoice choice, boolean isPrehashed, boolean isUnhashed, boolean isJws) {
        /** As in Vault, an option for another type of key has no effect: cosign sends RSA's options for every key. */
        static Options of(VaultCall call) {
            Parameters request = call.parameters();
            KeyType type = keyType(call);
            boolean isJws = switch (word(request, "marshaling_algorithm", "asn1")) {
                case "asn1" -> false;
                case "jws" -> true;
                default -> throw Refusal.malformed("The parameter \"marshaling_algorithm\" must be asn1 or jws.");
            };
            request.ignore("signature_algorithm", "salt_length");
            if (TransitCryptography.hashName(request).equals("none")
                    && (type == KeyType.RSA || type == KeyType.EC)
                    && request.isSet("prehashed")
                    && word(request, "signature_algorithm", "").equals("pkcs1v15")) {
                return new Options(MechanismChoice.DEFAULT.withDer(type == KeyType.EC && !isJws), true, true, isJws);
            }
            Hash hash = hash(request);
            MechanismChoice choice = switch (type) {
                case RSA -> rsa(request, hash);
                case EC -> new MechanismChoice(Algorithm.ECDSA, hash).withDer(!isJws);
                default -> {
                    request.refuse("prehashed", "Only RSA and ECDSA keys sign digests. Send the message.");
                    yield MechanismChoice.DEFAULT;
                }
            };
            // ECDSA does not sign the name of the hash, so Vault takes a digest of any length.
            boolean isPrehashed = request.isSet("prehashed");
            return new Options(choice, isPrehashed, isPrehashed && type == KeyType.EC, isJws);
        }

        KeyOperations.Result sign(KeyOperations operations, String name, byte[] input) {
            if (isUnhashed) {
                return operations.signUnhashed(name, input);
            }
            return isPrehashed ? operations.signDigest(name, input) : operations.sign(name, input);
        }

        boolean verify(KeyOperations operations, String name, byte[] input, VersionedValue signature) {
            if (isUnhashed) {
                return operations.verifyUnhashed(name, signature.version(), input, signature.bytes());
            }
            return isPrehashed
                    ? operations.verifyDigest(name, signature.version(), input, signature.bytes())
                    : operations.verify(name, signature.version(), input, signature.bytes());
        }

        private static MechanismChoice rsa(Parameters request, Hash hash) {
            return switch (word(request, "signature_algorithm", "pss")) {
                case "pss" -> new MechanismChoice(Algorithm.RSA_PSS, hash).withSalt(saltBytes(request));
                case "pkcs1v15" -> new MechanismChoice(Algorithm.RSA_PKCS1, hash);
                default -> throw Refusal.malformed("The parameter \"signature_algorithm\" must be pss or pkcs1v15.");
            };
        }

        /** The numbers 0 and -1 are Go's constants for the two words. */
        private static int saltBytes(Parameters request) {
            String length = word(request, "salt_length", "auto");
            if (length.equalsIgnoreCase("auto") || length.equals("0")) {
                return MechanismChoice.SALT_ANY;
            }
            if (length.equalsIgnoreCase("hash") || length.equals("-1")) {
                return MechanismChoice.SALT_OF_HASH;
            }
            if (!length.matches("\\d{1,4}")) {
                throw Refusal.malformed("The parameter \"salt_length\" must be auto, hash or a number of bytes.");
            }
            return Integer.parseInt(length);
        }
    }

    private TransitSignatures() {}

    static Reply sign(VaultCall call) {
        Options options = Options.of(call);
        return SIGNATURES.run(call, item -> {
            KeyOperations operations = operations(call, item).using(options.choice());
            KeyOperations.Result signed = options.sign(operations, call.name(), input(call, item, "signature"));
            byte[] signature = signed.value().toByteArray();
            ObjectNode result = Reply.object().put("key_version", signed.version());
            if (TransitCryptography.context(call, item).length > 0) {
                result.put(isInBatch(call, item) ? "publickey" : "public_key", derivedPublicKey(signed));
                signature = Arrays.copyOf(signature, ED25519_SIGNATURE_BYTES);
            }
            return result.put("signature", new VersionedValue(signed.version(), signature).text(options.isJws()));
        });
    }

    /** It follows the signature of a derived key. */
    static byte[] derivedPublicKey(KeyOperations.Result signed) {
        byte[] both = signed.value().toByteArray();
        return Arrays.copyOfRange(both, ED25519_SIGNATURE_BYTES, both.length);
    }

    static Reply hmac(VaultCall call) {
        return mac(call, "hmac", hmacChoice(call));
    }

    static Reply cmac(VaultCall call) {
        return mac(call, "cmac", CMAC);
    }

    private static Reply mac(VaultCall call, String kind, MechanismChoice choice) {
        return OTHERS.run(call, item -> {
            byte[] input = input(call, item, kind);
            KeyOperations.Result mac = macOperations(call, item, choice).mac(call.name(), input);
            ObjectNode result = Reply.object()
                    .put(kind, new VersionedValue(mac.version(), mac.value().toByteArray()).text(false));
            return isInBatch(call, item) ? result.put("valid", false) : result;
        });
    }

    /** The length never follows from the MAC that is verified, because a forger would choose it. */
    private static KeyOperations macOperations(VaultCall call, Parameters item, MechanismChoice choice) {
        call.ignore(item, "context", "A MAC does not depend on it.");
        KeyOperations operations = call.keys().operations().withVersion(TransitCryptography.version(call, item));
        if (!choice.equals(CMAC)) {
            return operations.using(choice);
        }
        int bytes = item.number("mac_length", call.parameters().number("mac_length", 0));
        if (bytes < 0 || bytes > CMAC_BYTES) {
            throw Refusal.malformed("The \"mac_length\" must be between 1 and " + CMAC_BYTES + " bytes.");
        }
        return operations.using(choice.withMacLength(bytes == CMAC_BYTES ? 0 : bytes));
    }

    private static MechanismChoice hmacChoice(VaultCall call) {
        return new MechanismChoice(Algorithm.HMAC, hash(call.parameters()));
    }

    static Reply verify(VaultCall call) {
        Options options = Options.of(call);
        return OTHERS.run(call, item -> {
            List<String> given = Stream.of("signature", "hmac", "cmac")
                    .filter(name -> !word(item, name, "").isEmpty())
                    .toList();
            if (given.size() != 1) {
                throw Refusal.malformed("Give exactly one of \"signature\", \"hmac\" and \"cmac\".");
            }
            boolean isValid = switch (given.getFirst()) {
                case "hmac" -> verifyMac(call, item, "hmac", hmacChoice(call));
                case "cmac" -> verifyMac(call, item, "cmac", CMAC);
                default -> verifySignature(call, item, options);
            };
            return Reply.object().put("valid", isValid);
        });
    }

    private static boolean verifyMac(VaultCall call, Parameters item, String kind, MechanismChoice choice) {
        VersionedValue mac = VersionedValue.read(item, kind, false);
        byte[] input = input(call, item, kind);
        return macOperations(call, item, choice).verifyMac(call.name(), mac.version(), input, mac.bytes());
    }

    private static boolean verifySignature(VaultCall call, Parameters item, Options options) {
        VersionedValue signature = VersionedValue.read(item, "signature", options.isJws());
        if (options.choice().isDer()) {
            requireDer(signature.bytes());
        }
        KeyOperations operations = operations(call, item).using(options.choice());
        return options.verify(operations, call.name(), input(call, item, "signature"), signature);
    }

    /** Vault tells a signature in another format from a wrong one. */
    private static void requireDer(byte[] signature) {
        try {
            new Der.Reader(signature).enter(Der.SEQUENCE);
        } catch (Der.MalformedException _) {
            throw Refusal.malformed("The signature is not in ASN.1. Check \"marshaling_algorithm\".");
        }
    }

    /** The input of an item without unsupported options. Outside a batch, Vault signs a missing input as an empty one. */
    private static byte[] input(VaultCall call, Parameters item, String kind) {
        for (Parameters given : List.of(call.parameters(), item)) {
            // Other types of key have no context strings, so nobody can rely on one.
            if (given.isGiven("signature_context")
                    && !List.of(KeyType.RSA, KeyType.EC).contains(keyType(call))) {
                given.refuse("signature_context", "Signatures have no context string.");
            }
        }
        if (isInBatch(call, item)) {
            OF_THE_REQUEST.forEach(
                    name -> call.ignore(item, name, "In a batch, give it once, next to \"batch_input\"."));
        }
        return !kind.equals("signature") || isInBatch(call, item)
                ? item.requiredBase64("input")
                : item.base64("input").orElse(EMPTY);
    }

    @SuppressWarnings("ReferenceEquality") // Without a batch, the request itself is the item.
    private static boolean isInBatch(VaultCall call, Parameters item) {
        return item != call.parameters();
    }
}
