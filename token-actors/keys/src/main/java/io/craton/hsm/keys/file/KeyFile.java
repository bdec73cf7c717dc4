package io.craton.hsm.keys.file;

import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.SecretStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys and certificates of a file, as templates for C_CreateObject. Only their encoding is checked. Closing it
 * wipes the keys.
 */
public record KeyFile(List<Entry> entries) implements AutoCloseable {
    /** Limits the iterations of all key derivations in a file together, which take a few seconds at most. */
    public static final int MAX_ITERATIONS = 5_000_000;

    public static final int MAX_ENTRIES = 128;

    /** @param alias empty if the file does not name the entry */
    public record Entry(String alias, Template template) {
        public Attributes attributes() {
            return template.attributes();
        }

        public ObjectClass objectClass() {
            return attributes().objectClass().orElseThrow();
        }
    }

    /**
     * How to open a file. The caller keeps ownership of the passwords.
     *
     * @param keyPassword the password of the keys in a keystore, which is usually that of the file
     * @param alias selects one entry of a keystore, with its certificate chain
     * @param maxIterations of all key derivations together; at most {@link #MAX_ITERATIONS}
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and the caller must be able to wipe them.
    public record Access(
            char[] password, char[] keyPassword, @Nullable String alias, int maxIterations) {
        public Access(char[] password, char[] keyPassword, @Nullable String alias) {
            this(password, keyPassword, alias, MAX_ITERATIONS);
        }
    }

    /**
     * Reads PEM, DER (a key or a certificate), PKCS#7, PKCS#12, JKS, JCEKS or a key of OpenSSH. The content decides
     * which. An empty password has two encodings, and any other is also tried after a byte order mark. Each attempt
     * has the whole limit of iterations.
     */
    public static KeyFile read(byte[] file, Access access, SecretStore secrets) throws KeyFileException {
        return KeyFileReader.read(file, access, secrets);
    }

    @Override
    public void close() {
        entries.forEach(entry -> entry.template().close());
    }
}
