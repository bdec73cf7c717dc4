package io.craton.hsm.crypto.integrity;

import io.craton.hsm.crypto.memory.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.crypto.Mac;

/**
 * The key that signs the program files ({@link SignedFile}): the whole content of a file of 32 to 1024 bytes.
 * Thread-safe until closed.
 */
public final class SigningKey implements AutoCloseable {
    private static final int MIN_BYTES = 32;
    private static final int MAX_BYTES = 1024;

    private final byte[] bytes;

    private SigningKey(byte[] bytes) {
        this.bytes = bytes;
    }

    /** @throws IOException if the file cannot be read or has an invalid length */
    public static SigningKey read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length < MIN_BYTES || bytes.length > MAX_BYTES) {
                Secrets.wipe(bytes);
                throw new IOException(
                        file + " is not a signing key: expected " + MIN_BYTES + " to " + MAX_BYTES + " bytes");
            }
            return new SigningKey(bytes);
        }
    }

    /** A new HMAC-SHA-256 instance with this key, which is not thread-safe. */
    public Mac mac() {
        return FileIntegrity.mac(bytes);
    }

    @Override
    public void close() {
        Secrets.wipe(bytes);
    }
}
