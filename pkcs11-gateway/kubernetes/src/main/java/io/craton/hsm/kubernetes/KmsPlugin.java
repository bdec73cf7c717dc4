package io.craton.hsm.kubernetes;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.kms.rpc.v1.EncryptResponse;
import io.craton.hsm.kms.rpc.v1.Key;
import io.craton.hsm.kms.rpc.v1.KeyVersion;
import io.craton.hsm.kubernetes.wire.KeyManagementServiceGrpc;
import io.craton.hsm.kubernetes.wire.PluginMessages.EncryptedSeed;
import io.craton.hsm.kubernetes.wire.PluginMessages.Health;
import io.craton.hsm.kubernetes.wire.PluginMessages.HealthQuery;
import io.craton.hsm.kubernetes.wire.PluginMessages.Seed;
import io.craton.hsm.kubernetes.wire.PluginMessages.StoredSeed;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The KMS v2 plugin, which encrypts the seeds of the API server's data keys. Thread-safe. */
final class KmsPlugin extends KeyManagementServiceGrpc.KeyManagementServiceImplBase {
    /** Only a use shows that grants and limits permit it. Each one is counted and audited, so they are rare. */
    static final Duration PROBE_INTERVAL = Duration.ofMinutes(10);

    /** Keeps the socket from decrypting other ciphertexts of the key. Stored data depends on this text. */
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("kubernetes-kms-v2");

    /** Less than a request can hold, because the request to decrypt is longer. A seed has 32 bytes. */
    static final int MAX_PLAINTEXT_BYTES = 128 * 1024;

    private static final int FINGERPRINT_BYTES = 12;

    /** A ciphertext that is to be decrypted at {@code dueNanos}. */
    private record Probe(EncryptedSeed seed, long dueNanos) {}

    private final RemoteKey key;
    private final LongSupplier nanoTime;
    private volatile @Nullable Probe probe;

    KmsPlugin(RemoteKey key, LongSupplier nanoTime) {
        this.key = key;
        this.nanoTime = nanoTime;
    }

    @Override
    public void status(HealthQuery query, StreamObserver<Health> caller) {
        Replies.send(
                "Status",
                caller,
                () -> Health.newBuilder()
                        .setVersion("v2")
                        .setHealthz("ok")
                        .setKeyId(usableKeyId())
                        .build());
    }

    @Override
    public void encrypt(Seed seed, StreamObserver<EncryptedSeed> caller) {
        Replies.send("Encrypt", caller, () -> {
            if (seed.getPlaintext().size() > MAX_PLAINTEXT_BYTES) {
                throw Replies.invalid("A plaintext must not exceed " + MAX_PLAINTEXT_BYTES + " bytes.");
            }
            return encrypted(seed.getPlaintext());
        });
    }

    /** The ciphertext names its version, so the stored key ID is not needed. */
    @Override
    public void decrypt(StoredSeed seed, StreamObserver<Seed> caller) {
        Replies.send(
                "Decrypt",
                caller,
                () -> Seed.newBuilder()
                        .setPlaintext(key.decrypt(seed.getCiphertext(), PURPOSE))
                        .build());
    }

    private String usableKeyId() {
        Key described = key.describe();
        String keyId = keyId(described, described.getCurrentVersion());
        if (!described.getAvailability().getLevel().equals("enabled")) {
            throw Replies.unusable("The key " + key.name() + " is " + RemoteKey.availability(described) + ".");
        }
        long now = nanoTime.getAsLong();
        Probe latest = probe;
        if (latest == null || !latest.seed().getKeyId().equals(keyId)) {
            latest = new Probe(encrypted(PURPOSE), now);
            probe = latest;
        }
        if (now - latest.dueNanos() >= 0) {
            key.decrypt(latest.seed().getCiphertext(), PURPOSE);
            probe = new Probe(latest.seed(), now + PROBE_INTERVAL.toNanos());
        }
        return latest.seed().getKeyId();
    }

    private EncryptedSeed encrypted(ByteString plaintext) {
        try {
            EncryptResponse encrypted = key.encrypt(plaintext, PURPOSE);
            return EncryptedSeed.newBuilder()
                    .setCiphertext(encrypted.getCiphertext())
                    .setKeyId(keyId(key.describe(), encrypted.getVersion()))
                    .build();
        } catch (StatusRuntimeException e) {
            // The status is bad until an encryption succeeds.
            probe = null;
            throw e;
        }
    }

    /**
     * A number alone can come again with another value, after a restore or in a new key of the same name. The API server
     * would then keep writing under a seed that cannot be decrypted any more.
     */
    private static String keyId(Key key, int number) {
        if (!key.getType().startsWith("aes")) {
            throw Replies.unusable("The key " + key.getName() + " must be an AES key, but is " + key.getType() + ".");
        }
        KeyVersion version = key.getVersionsList().stream()
                .filter(it -> it.getVersion() == number)
                .findFirst()
                .orElseThrow(() -> Replies.unusable("Version " + number + " of " + key.getName() + " was destroyed."));
        String origin = version.getId() + " " + version.getCreateTime().getSeconds();
        byte[] digest = Sha256.newDigest().digest(origin.getBytes(StandardCharsets.UTF_8));
        return "v" + number + "-" + HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
    }
}
