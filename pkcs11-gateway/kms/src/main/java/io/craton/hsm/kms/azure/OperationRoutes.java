package io.craton.hsm.kms.azure;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsResponse;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The cryptographic operations. They find their key in the node's cache. */
final class OperationRoutes {
    private static final int IV_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final byte[] NO_IV = {};

    /** Azure's limit. */
    private static final int MAX_RANDOM_BYTES = 128;

    record Plain(@Nullable String alg, @Nullable Base64Url value) {}

    record Verify(
            @Nullable String alg,
            @Nullable Base64Url digest,
            @Nullable Base64Url value) {}

    record Cipher(
            @Nullable String alg,
            @Nullable Base64Url value,
            @Nullable Base64Url iv,
            @Nullable Base64Url aad,
            @Nullable Base64Url tag) {}

    record RandomBytes(int count) {}

    record Output(
            @Nullable String kid,
            Base64Url value,
            @Nullable Base64Url iv,
            @Nullable Base64Url tag,
            @Nullable Base64Url aad) {}

    record Verdict(boolean value) {}

    private final AzureCall call;
    private final AzureAlgorithm algorithm;
    private final Key key;
    private final VersionDetails named;
    private final KeyOperations operations;

    private OperationRoutes(AzureCall call, @Nullable String alg) {
        this.call = call;
        this.algorithm = AzureAlgorithm.named(alg);
        this.key = call.cached();
        this.named = call.version(key);
        this.operations = algorithm
                .with(call.keys(), named.version())
                .withVersion(
                        call.versionId().isEmpty()
                                ? KeyOperations.CURRENT
                                : named.version().number());
    }

    static KmsResponse sign(AzureCall call) {
        Plain request = call.body(Plain.class);
        byte[] value = AzureCall.require("value", request.value()).bytes();
        OperationRoutes use = new OperationRoutes(call, request.alg());
        return use.output(
                switch (use.algorithm.signed()) {
                    case MESSAGE -> use.operations.mac(call.name(), value);
                    case DIGEST -> use.operations.signDigest(call.name(), value);
                    case DIGEST_INFO -> use.operations.signUnhashed(call.name(), value);
                });
    }

    static Verdict verify(AzureCall call) {
        Verify request = call.body(Verify.class);
        byte[] digest = AzureCall.require("digest", request.digest()).bytes();
        byte[] value = AzureCall.require("value", request.value()).bytes();
        OperationRoutes use = new OperationRoutes(call, request.alg());
        boolean isValid = switch (use.algorithm.signed()) {
            case MESSAGE -> use.operations.verifyMac(call.name(), use.number(), digest, value);
            case DIGEST -> use.operations.verifyDigest(call.name(), use.number(), digest, value);
            case DIGEST_INFO -> use.operations.verifyUnhashed(call.name(), use.number(), digest, value);
        };
        use.requireSameKey();
        return new Verdict(isValid);
    }

    static Output encrypt(AzureCall call) {
        Cipher request = call.body(Cipher.class);
        try (Base64Url plaintext = AzureCall.require("value", request.value())) {
            OperationRoutes use = new OperationRoutes(call, request.alg());
            byte[] iv = use.requireLength("iv", request.iv(), use.algorithm.isCbc() ? Mechanism.AES_BLOCK_BYTES : 0);
            byte[] aad = use.associatedData(request);
            if (use.algorithm.isExplicit()) {
                byte[] ciphertext =
                        use.explicit(Operation.ENCRYPT).encrypt(use.algorithm.cipher(iv), plaintext.bytes());
                return new Output(use.kid(use.number()), new Base64Url(ciphertext), request.iv(), null, null);
            }
            KeyOperations.Result result = use.operations.encrypt(call.name(), plaintext.bytes(), aad);
            byte[] all = result.value().toByteArray();
            String kid = use.kid(result.version());
            int end = all.length - TAG_BYTES;
            return use.isGcm()
                    ? new Output(
                            kid,
                            part(all, IV_BYTES, end),
                            part(all, 0, IV_BYTES),
                            part(all, end, all.length),
                            request.aad())
                    : new Output(kid, new Base64Url(all), null, null, null);
        }
    }

    private static Base64Url part(byte[] all, int from, int to) {
        return new Base64Url(Arrays.copyOfRange(all, from, to));
    }

    static KmsResponse decrypt(AzureCall call) {
        Cipher request = call.body(Cipher.class);
        byte[] value = AzureCall.require("value", request.value()).bytes();
        OperationRoutes use = new OperationRoutes(call, request.alg());
        byte[] iv = use.requireLength(
                "iv", request.iv(), use.isGcm() ? IV_BYTES : use.algorithm.isCbc() ? Mechanism.AES_BLOCK_BYTES : 0);
        byte[] tag = use.requireLength("tag", request.tag(), use.isGcm() ? TAG_BYTES : 0);
        byte[] aad = use.associatedData(request);
        if (use.algorithm.isExplicit()) {
            return use.output(use.number(), use.explicit(Operation.DECRYPT).decrypt(use.algorithm.cipher(iv), value));
        }
        byte[] all = ByteBuffer.allocate(iv.length + value.length + tag.length)
                .put(iv)
                .put(value)
                .put(tag)
                .array();
        return use.output(use.number(), use.operations.decrypt(call.name(), use.number(), all, aad));
    }

    static KmsResponse wrap(AzureCall call) {
        Plain request = call.body(Plain.class);
        try (Base64Url value = AzureCall.require("value", request.value())) {
            OperationRoutes use = new OperationRoutes(call, request.alg());
            return use.algorithm.isExplicit()
                    ? use.output(
                            use.number(),
                            use.explicit(Operation.WRAP).encrypt(use.algorithm.cipher(NO_IV), value.bytes()))
                    : use.output(use.operations.establishment().wrapData(call.name(), value.bytes()));
        }
    }

    static KmsResponse unwrap(AzureCall call) {
        Plain request = call.body(Plain.class);
        byte[] value = AzureCall.require("value", request.value()).bytes();
        OperationRoutes use = new OperationRoutes(call, request.alg());
        return use.output(
                use.number(),
                use.algorithm.isExplicit()
                        ? use.explicit(Operation.UNWRAP).decrypt(use.algorithm.cipher(NO_IV), value)
                        : use.operations.establishment().unwrapData(call.name(), use.number(), value));
    }

    static KmsResponse random(AzureCall call) {
        int count = call.body(RandomBytes.class).count();
        if (count < 1 || count > MAX_RANDOM_BYTES) {
            throw Refusal.malformed("The field count must be between 1 and " + MAX_RANDOM_BYTES + ".");
        }
        return value(call.keys().operations().random(count));
    }

    /** A response with nothing but the value, which this wipes. */
    static KmsResponse value(byte[] bytes) {
        try (Base64Url value = new Base64Url(bytes)) {
            return KmsResponse.json(200, Json.write(new Output(null, value, null, null, null)));
        }
    }

    private ExplicitOperations explicit(Operation operation) {
        return ExplicitOperations.of(call.keys(), key, named.version(), operation);
    }

    private int number() {
        return named.version().number();
    }

    private boolean isGcm() {
        return algorithm.is(Algorithm.AES_GCM);
    }

    private byte[] associatedData(Cipher request) {
        return isGcm() ? Base64Url.orEmpty(request.aad()) : requireLength("aad", request.aad(), 0);
    }

    private byte[] requireLength(String field, @Nullable Base64Url value, int bytes) {
        byte[] given = Base64Url.orEmpty(value);
        if (given.length != bytes) {
            throw Refusal.malformed(
                    "The field " + field + (bytes == 0 ? " is not supported" : " must have " + bytes + " bytes")
                            + " in this operation with " + algorithm + ".");
        }
        return given;
    }

    private KmsResponse output(KeyOperations.Result result) {
        return output(result.version(), result.value().toByteArray());
    }

    private KmsResponse output(int version, byte[] bytes) {
        try (Base64Url value = new Base64Url(bytes)) {
            return KmsResponse.json(200, Json.write(new Output(kid(version), value, null, null, null)));
        }
    }

    /** A rotation can have come between the lookup and the operation. */
    private String kid(int used) {
        Key now = requireSameKey();
        return call.url(
                now, used == number() ? named : call.details(now.version(used).orElseThrow(call.kind()::notFound)));
    }

    /** The operation has looked the name up again, which by then could belong to another key. */
    private Key requireSameKey() {
        Key now = call.cached();
        if (!now.id().equals(key.id())) {
            throw call.kind().notFound();
        }
        return now;
    }
}
