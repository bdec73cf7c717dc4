package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.kms.vault.transit.TransitCryptography.EMPTY;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.keyType;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.operations;
import static io.craton.hsm.kms.vault.transit.TransitCryptography.word;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.util.Arrays;
import java.util.List;

/** Transit's encryption, decryption, rewrapping and data keys. */
final class TransitCiphers {
    private static final Batch ENCRYPTIONS = new Batch(400, result -> result);
    private static final Batch DECRYPTIONS = new Batch(400, result -> result.put("plaintext", ""));
    private static final Batch REWRAPPINGS = new Batch(200, result -> result);

    private static final String PADDING = "padding_scheme";
    private static final CipherChoice PKCS1 =
            new CipherChoice(Algorithm.RSA_PKCS1, MechanismParameters.None.NONE, Padding.NONE, Octets.EMPTY);

    private TransitCiphers() {}

    static Reply encrypt(VaultCall call) {
        // They describe the key that is created if there is none.
        call.parameters().ignore("type", "convergent_encryption");
        return ENCRYPTIONS.run(call, item -> {
            refuseNonce(call, item);
            byte[] plaintext = item.requiredBase64("plaintext");
            try {
                return encryptOrCreate(call, item, plaintext);
            } finally {
                Arrays.fill(plaintext, (byte) 0);
            }
        });
    }

    /** Creates a missing key only after the item has been checked, so that bad input changes nothing. */
    private static ObjectNode encryptOrCreate(VaultCall call, Parameters item, byte[] plaintext) {
        boolean isPkcs1 = isPkcs1(call, item, PADDING);
        try {
            return encrypt(call, item, isPkcs1, plaintext, associatedData(call, item));
        } catch (Refusal missing) {
            if (!missing.is(Fault.OBJECT_HANDLE_INVALID) || TransitCryptography.version(call, item) > 1) {
                throw missing;
            }
            upsert(call, item, missing);
            return encrypt(call, item, isPkcs1, plaintext, associatedData(call, item));
        }
    }

    private static ObjectNode encrypt(
            VaultCall call, Parameters item, boolean isPkcs1, byte[] plaintext, byte[] associatedData) {
        KeyOperations operations = operations(call, item);
        if (!isPkcs1) {
            return encrypted(operations.encrypt(call.name(), plaintext, associatedData));
        }
        ExplicitOperations use = explicit(call, TransitCryptography.version(call, item), Operation.ENCRYPT);
        return encrypted(use.key().selectedVersion().number(), use.encrypt(PKCS1, plaintext));
    }

    private static ExplicitOperations explicit(VaultCall call, int version, Operation operation) {
        Key key = call.keys().operations().key(call.name());
        return ExplicitOperations.of(
                call.keys(), key, call.keys().operations().version(call.name(), version), operation);
    }

    private static void upsert(VaultCall call, Parameters item, Refusal missing) {
        TransitKeyType type = TransitKeyType.named(call.parameters());
        if (!type.isCipher()) {
            throw Refusal.malformed("The type of a new key must be aes128-gcm96, aes256-gcm96 or chacha20-poly1305.");
        }
        KeyProperties properties = type.properties().withDerivation(derivation(call, item));
        try {
            call.keys().namedKeys().upsert(call.name(), type.spec(), properties);
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.OTHER_EXISTS)) {
                throw Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        missing.getMessage()
                                + " Check the name, or create the key with keys/NAME and the right \"create\".");
            }
            if (refusal.kind() == ProblemKind.NAME_TAKEN
                    && call.keys()
                            .lookUp(new KeySelector.WithPermanentName(call.name()))
                            .filter(it -> !it.current().hasValue())
                            .isPresent()) {
                throw Refusal.conflict("The key is pending import.");
            }
            if (refusal.kind() == ProblemKind.NOT_ALLOWED) {
                throw Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        missing.getMessage() + " Check the name. Creating the key needs the right \"create\".");
            }
            // A hidden key has the name, and is reported as missing again.
            if (refusal.kind() != ProblemKind.NAME_TAKEN) {
                throw new Refusal(refusal.kind(), Fault.OBJECT_HANDLE_INVALID, FaultText.of(refusal));
            }
        }
    }

    private static KeyDerivation derivation(VaultCall call, Parameters item) {
        boolean hasContext = item.base64("context").orElse(EMPTY).length > 0;
        if (!call.parameters().isSet("convergent_encryption")) {
            return hasContext ? KeyDerivation.CONTEXT : KeyDerivation.NONE;
        }
        item.refuse("associated_data", "Convergent encryption takes none.");
        if (!hasContext) {
            throw Refusal.malformed("Convergent encryption needs a \"context\".");
        }
        return KeyDerivation.CONVERGENT;
    }

    static Reply decrypt(VaultCall call) {
        return DECRYPTIONS.run(call, item -> {
            ignoreIv(call, item);
            item.ignore("nonce");
            byte[] plaintext = decrypt(call, item, isPkcs1(call, item, PADDING), associatedData(call, item));
            return Reply.object().put("plaintext", plaintext);
        });
    }

    private static byte[] decrypt(VaultCall call, Parameters item, boolean isPkcs1, byte[] associatedData) {
        VersionedValue ciphertext = VersionedValue.read(item, "ciphertext", false);
        KeyOperations operations = operations(call, item);
        return isPkcs1
                ? explicit(call, ciphertext.version(), Operation.DECRYPT).decrypt(PKCS1, ciphertext.bytes())
                : operations.decrypt(call.name(), ciphertext.version(), ciphertext.bytes(), associatedData);
    }

    /** Vault ignores associated data here, so a ciphertext that has none is rewrapped without it. */
    static Reply rewrap(VaultCall call) {
        return REWRAPPINGS.run(call, item -> {
            refuseNonce(call, item);
            if (item.isGiven("associated_data") && keyType(call) != KeyType.RSA) {
                try {
                    return rewrap(call, item, associatedData(call, item));
                } catch (Refusal refusal) {
                    if (!refusal.is(Fault.ENCRYPTED_DATA_INVALID)) {
                        throw refusal;
                    }
                }
            }
            ObjectNode result = rewrap(call, item, EMPTY);
            call.ignore(item, "associated_data", "The ciphertext has none, and so the new one has none either.");
            return result;
        });
    }

    private static ObjectNode rewrap(VaultCall call, Parameters item, byte[] associatedData) {
        boolean wasPkcs1 = isPkcs1(call, item, "decrypt_padding_scheme");
        boolean isPkcs1 = isPkcs1(call, item, "encrypt_padding_scheme");
        if (wasPkcs1) {
            call.warn("With pkcs1v15, a wrong ciphertext decrypts to random bytes. Check the result before you"
                    + " discard the old ciphertext.");
        }
        byte[] plaintext = decrypt(call, item, wasPkcs1, associatedData);
        try {
            return encrypt(call, item, isPkcs1, plaintext, associatedData);
        } finally {
            Arrays.fill(plaintext, (byte) 0);
        }
    }

    static Reply dataKey(VaultCall call) {
        Parameters request = call.parameters();
        String form = request.requiredText("plaintext");
        if (!form.equals("plaintext") && !form.equals("wrapped")) {
            throw Refusal.malformed("The path must be datakey/plaintext/NAME or datakey/wrapped/NAME.");
        }
        int bits = request.number("bits", 256);
        if (bits != 128 && bits != 256 && bits != 512) {
            throw Refusal.malformed("The parameter \"bits\" must be 128, 256 or 512.");
        }
        refuseNonce(call, request);
        call.ignore(request, "associated_data", "To bind a data key to some, use random and encrypt.");
        boolean isPkcs1 = isPkcs1(call, request, PADDING);
        byte[] key;
        ObjectNode result;
        if (isPkcs1) {
            key = call.keys().operations().random(bits / Byte.SIZE);
            result = encrypt(call, request, true, key, EMPTY);
        } else {
            KeyOperations.DataKey made = operations(call, request).dataKey(call.name(), bits / Byte.SIZE, EMPTY);
            key = made.plaintext();
            result = encrypted(made.encrypted());
        }
        if (form.equals("wrapped")) {
            Arrays.fill(key, (byte) 0);
            return Reply.of(result);
        }
        return Reply.of(result.put("plaintext", key));
    }

    private static ObjectNode encrypted(KeyOperations.Result result) {
        return encrypted(result.version(), result.value().toByteArray());
    }

    private static ObjectNode encrypted(int version, byte[] ciphertext) {
        return Reply.object()
                .put("ciphertext", new VersionedValue(version, ciphertext).text(false))
                .put("key_version", version);
    }

    /** The key service would take it as the label of OAEP, and Vault could not decrypt the result. */
    private static byte[] associatedData(VaultCall call, Parameters item) {
        byte[] data = item.base64("associated_data").orElse(EMPTY);
        if (data.length > KeyOperations.MAX_ASSOCIATED_BYTES || (data.length > 0 && keyType(call) == KeyType.RSA)) {
            throw Refusal.malformed("The option \"associated_data\" is not supported for RSA keys, and can have "
                    + KeyOperations.MAX_ASSOCIATED_BYTES + " bytes otherwise.");
        }
        return data;
    }

    private static void refuseNonce(VaultCall call, Parameters item) {
        ignoreIv(call, item);
        item.refuse("nonce", "The token chooses every nonce.");
    }

    private static void ignoreIv(VaultCall call, Parameters item) {
        for (Parameters given : List.of(call.parameters(), item)) {
            call.ignore(given, "iv", "The token chooses every nonce.");
        }
    }

    /** As in Vault, each item of a batch has its own padding. */
    private static boolean isPkcs1(VaultCall call, Parameters item, String option) {
        return switch (word(item, option, "oaep")) {
            case "oaep" -> false;
            case String it when it.equals("pkcs1v15") && keyType(call) == KeyType.RSA -> true;
            default ->
                throw Refusal.malformed("The option \"" + option + "\" must be oaep, or pkcs1v15 for an RSA key.");
        };
    }
}
