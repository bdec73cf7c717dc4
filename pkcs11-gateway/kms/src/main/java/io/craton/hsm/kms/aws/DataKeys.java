package io.craton.hsm.kms.aws;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations that give the caller a secret for its own use. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON, and plaintexts must be wipeable.
final class DataKeys {
    private static final int MAX_BYTES = 1_024;
    private static final int MAX_PUBLIC_KEY_BYTES = 8_192;

    enum Size {
        AES_128,
        AES_256
    }

    record Generate(
            @Required String keyId,
            @Nullable Size keySpec,
            @Nullable Integer numberOfBytes,
            @Nullable Map<String, String> encryptionContext,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record GeneratePair(
            @Required String keyId,
            @Required AwsKeySpec keyPairSpec,
            @Nullable Map<String, String> encryptionContext,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    record GenerateRandom(int numberOfBytes) implements AwsMessage {}

    record Derive(
            @Required String keyId,
            @Required AwsAlgorithm keyAgreementAlgorithm,
            @Required byte[] publicKey,
            @Nullable List<String> grantTokens,
            boolean dryRun)
            implements AwsMessage {}

    private record Generated(
            String keyId,
            byte[] ciphertextBlob,
            byte @Nullable [] plaintext,
            @Nullable String keyMaterialId) implements AwsMessage {}

    private record GeneratedPair(
            String keyId,
            AwsKeySpec keyPairSpec,
            byte[] publicKey,
            byte[] privateKeyCiphertextBlob,
            byte @Nullable [] privateKeyPlaintext,
            @Nullable String keyMaterialId)
            implements AwsMessage {}

    private record RandomBytes(byte[] plaintext) implements AwsMessage {}

    private record Derived(
            String keyId, byte[] sharedSecret, AwsAlgorithm keyAgreementAlgorithm, AwsKey.Origin keyOrigin)
            implements AwsMessage {}

    private DataKeys() {}

    static AwsMessage generate(AwsCall call, Generate request, boolean withPlaintext) {
        if ((request.keySpec() == null) == (request.numberOfBytes() == null)) {
            throw Refusal.malformed("Give either KeySpec or NumberOfBytes.");
        }
        int bytes = Objects.requireNonNullElse(request.numberOfBytes(), request.keySpec() == Size.AES_128 ? 16 : 32);
        Ciphers.Cipher cipher = Ciphers.Cipher.of(call, call.key(request.keyId()), null, request.encryptionContext());
        byte[] key = call.secret(new byte[checked(bytes)]);
        ModuleRandom.fill(key);
        Ciphers.Encrypted encrypted = cipher.encrypt(key);
        return new Generated(
                encrypted.keyId(), encrypted.ciphertextBlob(), withPlaintext ? key : null, encrypted.keyMaterialId());
    }

    static AwsMessage pair(AwsCall call, GeneratePair request, boolean withPlaintext) {
        KeySpec spec = request.keyPairSpec().spec;
        if (spec.type().isSecret() || spec.type() == KeyType.ML_DSA) {
            throw Refusal.malformed("KeyPairSpec must be a type of RSA or ECC.");
        }
        Ciphers.Cipher cipher = Ciphers.Cipher.of(call, call.key(request.keyId()), null, request.encryptionContext());
        if (!call.keys().permits(Right.ENCRYPT, cipher.key().key())) {
            // The token refuses and records this before a pair has cost seconds.
            cipher.encrypt(new byte[1]);
        }
        SessionKeys.DataKeyPair pair = new SessionKeys(call.keys()).dataKeyPair(spec);
        byte[] key = call.secret(pair.privateKey());
        Ciphers.Encrypted encrypted = cipher.encrypt(key);
        return new GeneratedPair(
                encrypted.keyId(),
                request.keyPairSpec(),
                pair.publicKey().toByteArray(),
                encrypted.ciphertextBlob(),
                withPlaintext ? key : null,
                encrypted.keyMaterialId());
    }

    static AwsMessage random(AwsCall call, GenerateRandom request) {
        return new RandomBytes(call.secret(call.keys().operations().random(checked(request.numberOfBytes()))));
    }

    static AwsMessage derive(AwsCall call, Derive request) {
        AwsAlgorithm algorithm = request.keyAgreementAlgorithm();
        Octets peer = Octets.wrap(AwsMessage.sized("PublicKey", request.publicKey(), MAX_PUBLIC_KEY_BYTES));
        AwsKey key = call.key(request.keyId()).usedFor(Usage.KEY_AGREEMENT, algorithm);
        var how = new KeyEstablishment.Derivation(peer, Octets.EMPTY, Octets.EMPTY);
        KeyEstablishment.SharedSecret shared =
                call.using(key, algorithm, Operation.DERIVE).establishment().derive(key.id(), how, 0);
        return new Derived(call.arn(key, shared.version()), call.secret(shared.secret()), algorithm, key.origin());
    }

    private static int checked(int bytes) {
        return AwsMessage.inRange("NumberOfBytes", bytes, 1, MAX_BYTES);
    }
}
