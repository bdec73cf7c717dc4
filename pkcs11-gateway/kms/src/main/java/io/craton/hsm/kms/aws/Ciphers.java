package io.craton.hsm.kms.aws;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.KeyOperations;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations that encrypt and decrypt. A ciphertext of RSA is plain OAEP, so that the public key can make it. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON, and plaintexts must be wipeable.
final class Ciphers {
    private static final int MAX_PLAINTEXT_BYTES = 4_096;
    private static final int MAX_CIPHERTEXT_BYTES = 6_144;

    record Encrypt(
            @Required String keyId,
            @Required byte[] plaintext,
            @Nullable Map<String, String> encryptionContext,
            @Nullable AwsAlgorithm encryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage.WithOptions {}

    record Decrypt(
            @Nullable String keyId,
            @Required byte[] ciphertextBlob,
            @Nullable Map<String, String> encryptionContext,
            @Nullable AwsAlgorithm encryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage.WithOptions {}

    record ReEncrypt(
            @Required byte[] ciphertextBlob,
            @Nullable String sourceKeyId,
            @Nullable Map<String, String> sourceEncryptionContext,
            @Nullable AwsAlgorithm sourceEncryptionAlgorithm,
            @Required String destinationKeyId,
            @Nullable Map<String, String> destinationEncryptionContext,
            @Nullable AwsAlgorithm destinationEncryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage.WithOptions {}

    private record Encrypted(String keyId, byte[] ciphertextBlob, AwsAlgorithm encryptionAlgorithm)
            implements AwsMessage {}

    record Decrypted(String keyId, byte[] plaintext, AwsAlgorithm encryptionAlgorithm) implements AwsMessage {}

    private record ReEncrypted(
            String keyId,
            byte[] ciphertextBlob,
            AwsAlgorithm destinationEncryptionAlgorithm,
            String sourceKeyId,
            AwsAlgorithm sourceEncryptionAlgorithm)
            implements AwsMessage {}

    /** A key, an algorithm and an encoded context that fit together. */
    record Cipher(AwsCall call, AwsKey key, AwsAlgorithm algorithm, byte[] context) {
        static Cipher of(
                AwsCall call, AwsKey key, @Nullable AwsAlgorithm chosen, @Nullable Map<String, String> context) {
            AwsAlgorithm algorithm = Objects.requireNonNullElse(chosen, AwsAlgorithm.SYMMETRIC_DEFAULT);
            Cipher cipher = new Cipher(
                    call, key.usedFor(Usage.ENCRYPT_DECRYPT, algorithm), algorithm, CiphertextHeader.encoded(context));
            if (!isSymmetric(algorithm) && cipher.context.length > 0) {
                throw Refusal.malformed("An RSA key takes no EncryptionContext.");
            }
            return cipher;
        }

        String arn() {
            return call.arn(key);
        }

        byte[] encrypt(byte[] plaintext) {
            KeyOperations.Result result =
                    call.using(algorithm).encrypt(key.id(), plaintext, version -> headed(version, context));
            return headed(result.version(), result.value().toByteArray());
        }

        private Decrypted decrypt(List<Integer> versions, byte[] ciphertext) {
            for (int version : versions) {
                try {
                    byte[] plaintext =
                            call.using(algorithm).decrypt(key.id(), version, ciphertext, headed(version, context));
                    return new Decrypted(arn(), call.secret(plaintext), algorithm);
                } catch (Refusal refusal) {
                    if (!refusal.is(Fault.ENCRYPTED_DATA_INVALID)) {
                        throw refusal;
                    }
                }
            }
            throw AwsError.undecryptable();
        }

        private byte[] headed(int version, byte[] rest) {
            return isSymmetric(algorithm) ? new CiphertextHeader(key.id(), version).followedBy(rest) : rest;
        }
    }

    private Ciphers() {}

    private static boolean isSymmetric(@Nullable AwsAlgorithm algorithm) {
        return algorithm == null || algorithm == AwsAlgorithm.SYMMETRIC_DEFAULT;
    }

    static AwsMessage encrypt(AwsCall call, Encrypt request) {
        byte[] plaintext = AwsMessage.sized("Plaintext", call.secret(request.plaintext()), MAX_PLAINTEXT_BYTES);
        Cipher cipher =
                Cipher.of(call, call.key(request.keyId()), request.encryptionAlgorithm(), request.encryptionContext());
        return new Encrypted(cipher.arn(), cipher.encrypt(plaintext), cipher.algorithm());
    }

    static Decrypted decrypt(AwsCall call, Decrypt request) {
        byte[] blob = AwsMessage.sized("CiphertextBlob", request.ciphertextBlob(), MAX_CIPHERTEXT_BYTES);
        Function<AwsKey, Cipher> with =
                key -> Cipher.of(call, key, request.encryptionAlgorithm(), request.encryptionContext());
        Optional<Cipher> named =
                Optional.ofNullable(request.keyId()).map(call::key).map(with);
        if (!isSymmetric(request.encryptionAlgorithm())) {
            Cipher cipher =
                    named.orElseThrow(() -> Refusal.malformed("A ciphertext of an RSA key needs the ID of that key."));
            return cipher.decrypt(KeyOperations.candidates(cipher.key().key(), Operation.DECRYPT), blob);
        }
        ByteBuffer rest = ByteBuffer.wrap(blob);
        CiphertextHeader header = CiphertextHeader.read(rest);
        Cipher cipher = named.orElseGet(() -> with.apply(call.withId(header.keyId())));
        if (!cipher.key().id().equals(header.keyId())) {
            throw AwsError.INCORRECT_KEY.because("The ciphertext was made with another key.");
        }
        if (cipher.key().key().version(header.version()).isEmpty()) {
            throw AwsError.undecryptable();
        }
        return cipher.decrypt(List.of(header.version()), Arrays.copyOfRange(blob, rest.position(), blob.length));
    }

    static AwsMessage reEncrypt(AwsCall call, ReEncrypt request) {
        Cipher target = Cipher.of(
                call,
                call.key(request.destinationKeyId()),
                request.destinationEncryptionAlgorithm(),
                request.destinationEncryptionContext());
        Decrypted source = decrypt(
                call,
                new Decrypt(
                        request.sourceKeyId(),
                        request.ciphertextBlob(),
                        request.sourceEncryptionContext(),
                        request.sourceEncryptionAlgorithm(),
                        null,
                        false));
        return new ReEncrypted(
                target.arn(),
                target.encrypt(source.plaintext()),
                target.algorithm(),
                source.keyId(),
                source.encryptionAlgorithm());
    }
}
