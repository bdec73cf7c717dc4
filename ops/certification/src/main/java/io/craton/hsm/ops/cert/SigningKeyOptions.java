package io.craton.hsm.ops.cert;

import io.craton.hsm.crypto.integrity.SigningKey;
import io.craton.hsm.ops.config.FileChecks;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options that select the signing key: a key file, or a key that stays on a PKCS#11 token. */
final class SigningKeyOptions {
    private static final String HMAC = "HmacSHA256";
    private static final int ID_BYTES = 8;

    @ArgGroup(multiplicity = "1")
    private KeySource source = new KeySource();

    /** Exactly one key source. */
    static final class KeySource {
        @Option(
                names = "--key-file",
                paramLabel = "FILE",
                description = "The key file: 32 to 1024 random bytes, readable only by its owner.")
        private @Nullable Path file;

        @ArgGroup(exclusive = false)
        private @Nullable OnToken token;
    }

    /** A key on a PKCS#11 token. */
    static final class OnToken {
        @Option(
                names = "--pkcs11-config",
                required = true,
                paramLabel = "FILE",
                description = "Sign with a key on a PKCS#11 token. FILE configures Java's SunPKCS11 provider"
                        + " (bin/craton writes java-pkcs11.conf).")
        private Path configuration = Path.of("");

        @Option(
                names = "--key",
                required = true,
                paramLabel = "LABEL",
                description = "The label of the secret key on the token.")
        private String label = "";

        @Option(
                names = "--pin-file",
                paramLabel = "FILE",
                description = "Read the user PIN from a file, from standard input (-) or from fd:N; default: prompt.")
        private @Nullable String pin;
    }

    /** HMAC-SHA-256 with the key. */
    Mac mac() throws CertException {
        OnToken token = source.token;
        return token == null ? ofFile(Objects.requireNonNull(source.file)) : ofToken(token);
    }

    private static Mac ofFile(Path from) throws CertException {
        Optional<String> problem = FileChecks.secret(from);
        if (problem.isPresent()) {
            throw new CertException(problem.get());
        }
        try (SigningKey key = SigningKey.read(from)) {
            return key.mac();
        } catch (IOException e) {
            throw new CertException(e.getMessage());
        }
    }

    private static Mac ofToken(OnToken token) throws CertException {
        char[] pin = {};
        try {
            pin = SecretSource.read(token.pin, "the user PIN", "--pin-file");
            Provider provider = Security.getProvider("SunPKCS11").configure(token.configuration.toString());
            KeyStore keys = KeyStore.getInstance("PKCS11", provider);
            keys.load(null, pin);
            Key key = keys.getKey(token.label, null);
            if (key == null) {
                throw new CertException("the token has no key with the label " + token.label);
            }
            Mac mac = Mac.getInstance(HMAC, provider);
            mac.init(key);
            return mac;
        } catch (CliException e) {
            throw new CertException(e.getMessage());
        } catch (GeneralSecurityException | IOException | ProviderException | InvalidParameterException e) {
            throw new CertException("the token's key cannot be used: " + reason(e));
        } finally {
            Arrays.fill(pin, '\0');
        }
    }

    /** The root cause contains the token's error code. */
    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? String.valueOf(failure.getMessage()) : reason(cause);
    }

    /** An ID that reveals nothing about the key: the truncated HMAC of a text that cannot be a signed file. */
    static String idOf(Mac mac) {
        byte[] tag = mac.doFinal("RHSMSIGN key".getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().formatHex(tag, 0, ID_BYTES);
    }
}
