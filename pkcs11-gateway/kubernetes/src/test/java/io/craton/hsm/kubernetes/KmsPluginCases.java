package io.craton.hsm.kubernetes;

import static io.craton.hsm.kubernetes.ListeningToken.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.kubernetes.wire.PluginMessages.EncryptedSeed;
import io.craton.hsm.kubernetes.wire.PluginMessages.HealthQuery;
import io.craton.hsm.kubernetes.wire.PluginMessages.Seed;
import io.craton.hsm.kubernetes.wire.PluginMessages.StoredSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

abstract class KmsPluginCases {
    private static final Seed SEED =
            Seed.newBuilder().setPlaintext(ByteString.copyFromUtf8("a seed")).build();

    @AutoClose
    private static ListeningToken token;

    private long nanos;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        token = new ListeningToken(directory);
    }

    @Test
    void changesItsKeyIdOnlyWithTheCurrentVersionAndStillDecrypts() {
        Key key = token.generate("rotated", "aes-256");
        KmsPlugin plugin = plugin("rotated");
        EncryptedSeed first = ask(plugin::encrypt, SEED);

        Key staged = token.keys().rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.ALWAYS);
        assertThat(keyId(plugin)).isEqualTo(first.getKeyId()).isEqualTo(keyId(plugin("rotated")));

        token.keys().rotation().complete(staged, Overlap.of(Duration.ZERO), false);
        assertThat(keyId(plugin))
                .startsWith("v2-")
                .isEqualTo(ask(plugin::encrypt, SEED).getKeyId());
        assertThat(decrypt(plugin, first.getCiphertext())).isEqualTo(SEED);
    }

    @Test
    void theCiphertextOfTheLongestPlaintextFitsARequest() {
        token.generate("long", "aes-256");
        KmsPlugin plugin = plugin("long");
        Seed longest = Seed.newBuilder()
                .setPlaintext(ByteString.copyFrom(new byte[KmsPlugin.MAX_PLAINTEXT_BYTES]))
                .build();
        Seed longer = Seed.newBuilder()
                .setPlaintext(longest.getPlaintext().concat(ByteString.copyFromUtf8("x")))
                .build();

        EncryptedSeed encrypted = ask(plugin::encrypt, longest);

        assertThat(encrypted.getSerializedSize()).isLessThan(SocketServer.MAX_REQUEST_BYTES);
        assertThat(decrypt(plugin, encrypted.getCiphertext())).isEqualTo(longest);
        assertThatThrownBy(() -> ask(plugin::encrypt, longer)).hasMessageStartingWith("INVALID_ARGUMENT");
    }

    @Test
    void changesItsKeyIdWhenANumberComesAgain() {
        Key key = token.generate("replaced", "aes-256");
        KmsPlugin plugin = plugin("replaced");
        String before = keyId(plugin);

        token.keys().destroy(key, true);
        token.generate("replaced", "aes-256");

        assertThat(keyId(plugin)).startsWith("v1-").isNotEqualTo(before);
    }

    @Test
    void isHealthyOnlyWhileItCanDecrypt() {
        Key key = token.generate("guarded", "aes-256");
        KmsPlugin plugin = new KmsPlugin(token.granted("guarded", "encrypt"), () -> nanos);
        assertThatThrownBy(() -> keyId(plugin)).hasMessageStartingWith("PERMISSION_DENIED");

        token.granted("guarded", "encrypt,decrypt");
        String keyId = keyId(plugin);
        Key disabled = token.keys().states().setHold(key, KeyHold.APPLICATION, true);
        assertThatThrownBy(() -> keyId(plugin)).hasMessageContaining("is disabled");

        token.keys().states().setHold(disabled, KeyHold.APPLICATION, false);
        assertThat(keyId(plugin)).isEqualTo(keyId);
        token.granted("guarded", "encrypt");
        nanos += KmsPlugin.PROBE_INTERVAL.toNanos() - 1;
        assertThat(keyId(plugin)).as("without a use of the key").isEqualTo(keyId);
        nanos++;
        assertThatThrownBy(() -> keyId(plugin)).hasMessageStartingWith("PERMISSION_DENIED");
    }

    @Test
    void takesOneEncryptionOfALimitForAllHealthChecksAndReportsItsEnd() {
        TokenObject key = TokenObject.of(token.generate("limited", "aes-256").main());
        Optional<Long> none = Optional.empty();
        token.keys()
                .limits()
                .apply(key, new LimitChange.SetLimits(LimitedOperation.ENCRYPT, Optional.of(2L), none, none, none));
        KmsPlugin plugin = plugin("limited");

        for (int i = 0; i < 3; i++) {
            nanos += KmsPlugin.PROBE_INTERVAL.toNanos();
            keyId(plugin);
        }
        ask(plugin::encrypt, SEED);

        assertThatThrownBy(() -> ask(plugin::encrypt, SEED)).hasMessageContaining("usage limit");
        assertThatThrownBy(() -> keyId(plugin)).hasMessageContaining("decrypt-only (exhausted)");
    }

    @Test
    void refusesOtherCiphertextsAndKeyPairs() {
        token.generate("shared", "aes-256");
        token.generate("pair", "ec-p-256");
        ByteString foreign = token.granted("shared", "use")
                .encrypt(SEED.getPlaintext(), ByteString.EMPTY)
                .getCiphertext();

        assertThatThrownBy(() -> decrypt(plugin("shared"), foreign)).hasMessageStartingWith("INVALID_ARGUMENT");
        assertThatThrownBy(() -> keyId(plugin("pair"))).hasMessageContaining("must be an AES key");
    }

    private KmsPlugin plugin(String key) {
        return new KmsPlugin(token.granted(key, "encrypt,decrypt"), () -> nanos);
    }

    private static String keyId(KmsPlugin plugin) {
        return ask(plugin::status, HealthQuery.getDefaultInstance()).getKeyId();
    }

    private static Seed decrypt(KmsPlugin plugin, ByteString ciphertext) {
        return ask(
                plugin::decrypt,
                StoredSeed.newBuilder().setCiphertext(ciphertext).build());
    }
}
