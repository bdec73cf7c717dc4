package io.craton.hsm.kms.aws;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations on signatures and MACs. A verification never answers false: it fails with an error. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON.
final class Signatures {
    private static final int MAX_MESSAGE_BYTES = 4_096;
    private static final int MAX_SIGNATURE_BYTES = 6_144;

    enum MessageType {
        RAW,
        DIGEST
    }

    record Sign(
            @Required String keyId,
            @Required byte[] message,
            @Nullable MessageType messageType,
            @Required AwsAlgorithm signingAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record Verify(
            @Required String keyId,
            @Required byte[] message,
            @Nullable MessageType messageType,
            @Required byte[] signature,
            @Required AwsAlgorithm signingAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record GenerateMac(
            @Required String keyId,
            @Required byte[] message,
            @Required AwsAlgorithm macAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record VerifyMac(
            @Required String keyId,
            @Required byte[] message,
            @Required byte[] mac,
            @Required AwsAlgorithm macAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    private record Signed(String keyId, byte[] signature, AwsAlgorithm signingAlgorithm) implements AwsMessage {}

    private record Verified(String keyId, boolean signatureValid, AwsAlgorithm signingAlgorithm)
            implements AwsMessage {}

    private record GeneratedMac(String keyId, byte[] mac, AwsAlgorithm macAlgorithm) implements AwsMessage {}

    private record VerifiedMac(String keyId, boolean macValid, AwsAlgorithm macAlgorithm) implements AwsMessage {}

    private Signatures() {}

    static AwsMessage sign(AwsCall call, Sign request) {
        byte[] message = message(call, request.message());
        boolean isDigest = skipsHash(request.signingAlgorithm(), request.messageType(), message);
        AwsKey key = call.key(request.keyId()).usedFor(Usage.SIGN_VERIFY, request.signingAlgorithm());
        KeyOperations operations = call.using(key, request.signingAlgorithm(), Operation.SIGN);
        KeyOperations.Result signature =
                isDigest ? operations.signDigest(key.id(), message) : operations.sign(key.id(), message);
        return new Signed(
                call.arn(key, signature.version()), signature.value().toByteArray(), request.signingAlgorithm());
    }

    static AwsMessage verify(AwsCall call, Verify request) {
        byte[] message = message(call, request.message());
        boolean isDigest = skipsHash(request.signingAlgorithm(), request.messageType(), message);
        byte[] signature = AwsMessage.sized("Signature", request.signature(), MAX_SIGNATURE_BYTES);
        AwsKey key = call.key(request.keyId()).usedFor(Usage.SIGN_VERIFY, request.signingAlgorithm());
        KeyOperations operations = call.using(key, request.signingAlgorithm());
        int valid = validVersion(
                key,
                AwsError.INVALID_SIGNATURE,
                version -> isDigest
                        ? operations.verifyDigest(key.id(), version, message, signature)
                        : operations.verify(key.id(), version, message, signature));
        return new Verified(call.arn(key, valid), true, request.signingAlgorithm());
    }

    static AwsMessage mac(AwsCall call, GenerateMac request) {
        byte[] message = message(call, request.message());
        AwsKey key = call.key(request.keyId()).usedFor(Usage.GENERATE_VERIFY_MAC, request.macAlgorithm());
        KeyOperations.Result mac =
                call.using(key, request.macAlgorithm(), Operation.SIGN).mac(key.id(), message);
        return new GeneratedMac(call.arn(key, mac.version()), mac.value().toByteArray(), request.macAlgorithm());
    }

    static AwsMessage verifyMac(AwsCall call, VerifyMac request) {
        byte[] message = message(call, request.message());
        byte[] mac = AwsMessage.sized("Mac", request.mac(), MAX_SIGNATURE_BYTES);
        AwsKey key = call.key(request.keyId()).usedFor(Usage.GENERATE_VERIFY_MAC, request.macAlgorithm());
        KeyOperations operations = call.using(key, request.macAlgorithm());
        int valid = validVersion(
                key, AwsError.INVALID_MAC, version -> operations.verifyMac(key.id(), version, message, mac));
        return new VerifiedMac(call.arn(key, valid), true, request.macAlgorithm());
    }

    /** AWS takes only a digest for Ed25519ph, and hashes it again. */
    private static boolean skipsHash(AwsAlgorithm algorithm, @Nullable MessageType type, byte[] message) {
        boolean hashesAgain = algorithm == AwsAlgorithm.ED25519_PH_SHA_512;
        if (hashesAgain && (type != MessageType.DIGEST || message.length != Hash.SHA_512.bytes())) {
            throw Refusal.malformed(algorithm + " needs the MessageType DIGEST, and a SHA-512 digest.");
        }
        return type == MessageType.DIGEST && !hashesAgain;
    }

    private static int validVersion(AwsKey key, AwsError error, Predicate<Integer> verifies) {
        return key.candidates(Operation.VERIFY).stream()
                .filter(verifies)
                .findFirst()
                .orElseThrow(() ->
                        error.because("The signature or MAC does not match the message, the key and the algorithm."));
    }

    private static byte[] message(AwsCall call, byte[] message) {
        return AwsMessage.sized("Message", call.secret(message), MAX_MESSAGE_BYTES);
    }
}
