package io.craton.hsm.kms.vault.transit;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;

/** The routes of Transit for cryptographic operations, and the parameters that they share. */
public final class TransitCryptography {
    static final byte[] EMPTY = {};

    private static final int USUAL_RANDOM_BYTES = 32;
    private static final List<String> RANDOM_SOURCES = List.of("platform", "seal", "all");

    private static final Map<String, Hash> HASHES = Map.of(
            "sha1", Hash.SHA_1,
            "sha2-224", Hash.SHA_224,
            "sha2-256", Hash.SHA_256,
            "sha2-384", Hash.SHA_384,
            "sha2-512", Hash.SHA_512,
            "sha3-224", Hash.SHA3_224,
            "sha3-256", Hash.SHA3_256,
            "sha3-384", Hash.SHA3_384,
            "sha3-512", Hash.SHA3_512);

    private TransitCryptography() {}

    public static void addTo(Routes routes) {
        routes.write("encrypt/{name}", TransitCiphers::encrypt)
                .write("decrypt/{name}", TransitCiphers::decrypt)
                .write("rewrap/{name}", TransitCiphers::rewrap)
                .write("datakey/{plaintext}/{name}", TransitCiphers::dataKey)
                .write("cmac/{name}", TransitSignatures::cmac)
                .write("cmac/{name}/{mac_length:[0-9]+}", TransitSignatures::cmac)
                .write("random", TransitCryptography::random)
                .write("random/{urlbytes}", TransitCryptography::random)
                .write("random/{source}/{urlbytes}", TransitCryptography::random);
        for (String hash : List.of("", "/{urlalgorithm:sha[0-9-]+|none}")) {
            routes.write("sign/{name}" + hash, TransitSignatures::sign)
                    .write("verify/{name}" + hash, TransitSignatures::verify)
                    .write("hmac/{name}" + hash, TransitSignatures::hmac)
                    .write("hash" + hash, TransitCryptography::digest);
        }
    }

    /** Every source is the token's generator. A single segment of the path is a source or a length. */
    private static Reply random(VaultCall call) {
        Parameters request = call.parameters();
        if (!RANDOM_SOURCES.contains(word(request, "source", "platform"))) {
            throw Refusal.malformed("The source must be one of: " + String.join(", ", RANDOM_SOURCES) + ".");
        }
        int bytes = request.number("bytes", USUAL_RANDOM_BYTES);
        if (!RANDOM_SOURCES.contains(word(request, "urlbytes", ""))) {
            bytes = request.number("urlbytes", bytes);
        }
        Function<byte[], String> format = format(request, "base64");
        KmsRequest.reserveResult(Math.min(bytes, KeyOperations.MAX_RANDOM_BYTES));
        return Reply.of(Reply.object()
                .put("random_bytes", format.apply(call.keys().operations().random(bytes))));
    }

    private static Reply digest(VaultCall call) {
        Parameters request = call.parameters();
        Function<byte[], String> format = format(request, "hex");
        byte[] sum = call.keys().operations().digest(hash(request), request.requiredBase64("input"));
        return Reply.of(Reply.object().put("sum", format.apply(sum)));
    }

    private static Function<byte[], String> format(Parameters request, String usual) {
        return switch (word(request, "format", usual)) {
            case "hex" -> HexFormat.of()::formatHex;
            case "base64" -> Base64.getEncoder()::encodeToString;
            default -> throw Refusal.malformed("The parameter \"format\" must be hex or base64.");
        };
    }

    /** The path takes precedence over the body, where the parameter has two names. */
    static String hashName(Parameters request) {
        return word(request, "urlalgorithm", word(request, "hash_algorithm", word(request, "algorithm", "sha2-256")));
    }

    static Hash hash(Parameters request) {
        String name = hashName(request);
        Hash hash = HASHES.get(name);
        if (hash == null) {
            throw Refusal.malformed((name.equals("none")
                            ? "The hash algorithm \"none\" needs an RSA or ECDSA key, \"prehashed\" and pkcs1v15. "
                            : "")
                    + "The hash algorithm must be one of: " + String.join(", ", new TreeSet<>(HASHES.keySet())) + ".");
        }
        return hash;
    }

    /** Clients send an empty text for the default. */
    static String word(Parameters request, String name, String usual) {
        return request.text(name).filter(text -> !text.isEmpty()).orElse(usual);
    }

    /** With the context of an item if the key is derived, and the version that the item or else the request names. */
    static KeyOperations operations(VaultCall call, Parameters item) {
        return call.keys().operations().withVersion(version(call, item)).withContext(context(call, item));
    }

    /** A missing key counts as derived, because an encryption with a context creates it so. */
    static byte[] context(VaultCall call, Parameters item) {
        byte[] context = item.base64("context").orElse(EMPTY);
        if (context.length > 0 && !isDerivedOrMissing(call)) {
            call.ignore(item, "context", "The key is not derived, so the context protects nothing.");
            return EMPTY;
        }
        return context;
    }

    private static boolean isDerivedOrMissing(VaultCall call) {
        try {
            return KeyDerivation.of(
                            call.keys().operations().key(call.name()).main().attributes())
                    != KeyDerivation.NONE;
        } catch (Refusal refusal) {
            if (refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                return true;
            }
            throw refusal;
        }
    }

    static int version(VaultCall call, Parameters item) {
        int version = item.number("key_version", call.parameters().number("key_version", KeyOperations.CURRENT));
        if (version < 0) {
            throw Refusal.malformed("The parameter \"key_version\" must not be negative.");
        }
        return version;
    }

    /** Data counts as a generic secret, which has no signatures. */
    static KeyType keyType(VaultCall call) {
        return call.keys()
                .operations()
                .key(call.name())
                .main()
                .attributes()
                .keyType()
                .orElse(KeyType.GENERIC_SECRET);
    }
}
