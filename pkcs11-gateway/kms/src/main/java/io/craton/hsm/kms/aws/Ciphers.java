package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations that encrypt and decrypt. A ciphertext of RSA is plain OAEP, so that the public key can make it. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON, and plaintexts must be wipeable.
final class Ciphers {
    private static final int MAX_PLAINTEXT_BYTES = 4_096;
    private static final int MAX_CIPHERTEXT_BYTES = 6_144;

    enum Modifier {
        IGNORE_CIPHERTEXT
    }

    record Encrypt(
            @Required String keyId,
            @Required byte[] plaintext,
            @Nullable Map<String, String> encryptionContext,
            @Nullable AwsAlgorithm encryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record Decrypt(
            @Nullable String keyId,
            byte @Nullable [] ciphertextBlob,
            @Nullable Set<Modifier> dryRunModifiers,
            @Nullable Map<String, String> encryptionContext,
            @Nullable AwsAlgorithm encryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record ReEncrypt(
            byte @Nullable [] ciphertextBlob,
            @Nullable Set<Modifier> dryRunModifiers,
            @Nullable String sourceKeyId,
            @Nullable Map<String, String> sourceEncryptionContext,
            @Nullable AwsAlgorithm sourceEncryptionAlgorithm,
            @Required String destinationKeyId,
            @Nullable Map<String, String> destinationEncryptionContext,
            @Nullable AwsAlgorithm destinationEncryptionAlgorithm,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record Encrypted(
            String keyId,
            byte[] ciphertextBlob,
            AwsAlgorithm encryptionAlgorithm,
            @Nullable String keyMaterialId) implements AwsMessage {}

    record Decrypted(
            String keyId,
            byte[] plaintext,
            AwsAlgorithm encryptionAlgorithm,
            @Nullable String keyMaterialId) implements AwsMessage {}

    private record ReEncrypted(
            String keyId,
            byte[] ciphertextBlob,
            AwsAlgorithm destinationEncryptionAlgorithm,
            String sourceKeyId,
            AwsAlgorithm sourceEncryptionAlgorithm,
            @Nullable String sourceKeyMaterialId,
            @Nullable String destinationKeyMaterialId)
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

        Encrypted encrypt(byte[] plaintext) {
            String uid = key.key().uid();
            KeyOperations.Result result = call.using(key, algorithm, Operation.ENCRYPT)
                    .encrypt(key.id(), plaintext, version -> headed(uid, version, context));
            return new Encrypted(
                    call.arn(key, result.version()),
                    headed(uid, result.version(), result.value().toByteArray()),
                    algorithm,
                    key.materialId(result.version()));
        }

        /** Empty if no version decrypts it. */
        private Optional<Decrypted> decrypt(String uid, List<Integer> versions, byte[] ciphertext) {
            for (int version : versions) {
                try {
                    byte[] plaintext = call.using(key, algorithm)
                            .decrypt(key.id(), version, ciphertext, headed(uid, version, context));
                    return Optional.of(new Decrypted(
                            call.arn(key, version), call.secret(plaintext), algorithm, key.materialId(version)));
                } catch (Refusal refusal) {
                    if (!refusal.is(Fault.ENCRYPTED_DATA_INVALID)) {
                        throw refusal;
                    }
                }
            }
            return Optional.empty();
        }

        private byte[] headed(String uid, int version, byte[] rest) {
            return isSymmetric(algorithm) ? new CiphertextHeader(uid, version).followedBy(rest) : rest;
        }
    }

    private Ciphers() {}

    private static boolean isSymmetric(@Nullable AwsAlgorithm algorithm) {
        return algorithm == null || algorithm == AwsAlgorithm.SYMMETRIC_DEFAULT;
    }

    static AwsMessage encrypt(AwsCall call, Encrypt request) {
        byte[] plaintext = AwsMessage.sized("Plaintext", call.secret(request.plaintext()), MAX_PLAINTEXT_BYTES);
        return Cipher.of(call, call.key(request.keyId()), request.encryptionAlgorithm(), request.encryptionContext())
                .encrypt(plaintext);
    }

    static Decrypted decrypt(AwsCall call, Decrypt request) {
        if (call.isDryRun()
                && request.dryRunModifiers() != null
                && request.dryRunModifiers().contains(Modifier.IGNORE_CIPHERTEXT)) {
            return checkDecryption(call, request);
        }
        byte[] blob = AwsMessage.sized(
                "CiphertextBlob",
                Objects.requireNonNullElse(request.ciphertextBlob(), new byte[0]),
                MAX_CIPHERTEXT_BYTES);
        Function<AwsKey, Cipher> with =
                key -> Cipher.of(call, key, request.encryptionAlgorithm(), request.encryptionContext());
        Optional<AwsKey> namedKey = Optional.ofNullable(request.keyId()).map(call::key);
        if (isSymmetric(request.encryptionAlgorithm())
                && namedKey.filter(it -> !it.usages().contains(Usage.ENCRYPT_DECRYPT))
                        .isPresent()) {
            throw AwsError.INCORRECT_KEY.because("The ciphertext was made with another key.");
        }
        Optional<Cipher> named = namedKey.map(with);
        if (!isSymmetric(request.encryptionAlgorithm())) {
            Cipher cipher =
                    named.orElseThrow(() -> Refusal.malformed("A ciphertext of an RSA key needs the ID of that key."));
            return cipher.decrypt("", cipher.key().candidates(Operation.DECRYPT), blob)
                    .orElseThrow(AwsError::undecryptable);
        }
        ByteBuffer rest = ByteBuffer.wrap(blob);
        CiphertextHeader header = CiphertextHeader.read(rest);
        String uid = header.keyUid();
        Cipher cipher = named.orElseGet(() -> with.apply(call.withUid(uid)
                .map(key -> call.described(key, key.name()))
                .orElseThrow(() -> AwsError.NOT_FOUND.because(
                        "The key of this ciphertext is not in this token, or the application has no grant for it."))));
        // A key that was transferred from another token has a new UID, so the named key gets a try if no other has this
        // one.
        boolean isSameKey = cipher.key().key().uid().equals(uid);
        boolean hasVersion = cipher.key().key().version(header.version()).isPresent();
        if (isSameKey && !hasVersion) {
            throw AwsError.INVALID_CIPHERTEXT.because("The ciphertext names version " + header.version()
                    + " of the key, which was destroyed or never existed.");
        }
        if (isSameKey
                && !cipher.key().key().version(header.version()).orElseThrow().hasValue()) {
            throw AwsError.of(AwsRefusal.PENDING_IMPORT);
        }
        boolean isTried = hasVersion && (isSameKey || call.withUid(uid).isEmpty());
        List<Integer> versions = isTried ? List.of(header.version()) : List.of();
        return cipher.decrypt(uid, versions, Arrays.copyOfRange(blob, rest.position(), blob.length))
                .orElseThrow(() -> isSameKey
                        ? AwsError.undecryptable()
                        : AwsError.INCORRECT_KEY.because("The ciphertext was made with another key."));
    }

    /** The result only lets the dry run of ReEncrypt go on. */
    private static Decrypted checkDecryption(AwsCall call, Decrypt request) {
        if (request.keyId() == null) {
            throw Refusal.malformed("IGNORE_CIPHERTEXT needs the ID of the key that would decrypt.");
        }
        Cipher cipher =
                Cipher.of(call, call.key(request.keyId()), request.encryptionAlgorithm(), request.encryptionContext());
        AwsKey key = cipher.key();
        if (key.isExpired(call.keys()) || !call.seemsAllowed(key, Operation.DECRYPT)) {
            cipher.decrypt(key.key().uid(), List.of(key.chosen().number()), new byte[MAX_PLAINTEXT_BYTES]);
        }
        return new Decrypted(call.arn(key), new byte[1], cipher.algorithm(), null);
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
                        request.dryRunModifiers(),
                        request.sourceEncryptionContext(),
                        request.sourceEncryptionAlgorithm(),
                        null,
                        false));
        Encrypted result = target.encrypt(source.plaintext());
        return new ReEncrypted(
                result.keyId(),
                result.ciphertextBlob(),
                target.algorithm(),
                source.keyId(),
                source.encryptionAlgorithm(),
                source.keyMaterialId(),
                result.keyMaterialId());
    }
}
