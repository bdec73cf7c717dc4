package io.craton.hsm.ops.config;

import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.crypto.seal.SecretFile;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks for the files that a configuration refers to. Each check returns the problem, or empty if there is none. */
public final class FileChecks {
    /** {@code sun_path} holds 108 bytes with its terminating zero (unix(7)). */
    static final int MAX_SOCKET_PATH_BYTES = 107;

    private static final int MAX_PEM_CHARS = 1024 * 1024;

    private FileChecks() {}

    static Optional<String> clusterKey(Path file) {
        return privateFile(file).or(() -> sizeOf(file));
    }

    static Optional<String> file(Path file) {
        return readable(file);
    }

    static Optional<String> certificate(Path file) {
        return readable(file).or(() -> pem(file, "-----BEGIN CERTIFICATE-----", "a PEM certificate"));
    }

    /** Checks a file that contains a secret, such as a password. */
    public static Optional<String> secret(Path file) {
        return privateFile(file);
    }

    /** As {@link #secret}, for a setting in which someone may have written the secret itself. */
    static Optional<String> secretOfSetting(Path file) {
        return Files.exists(file)
                ? secret(file)
                : Optional.of("file not found: expected the name of a readable file, not the secret itself");
    }

    static Optional<String> privateKey(Path file) {
        return privateFile(file)
                .or(() -> pem(file, "-----BEGIN PRIVATE KEY-----", "an unencrypted PKCS#8 private key in PEM"));
    }

    static Optional<String> socket(Path socket) {
        int bytes = socket.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_SOCKET_PATH_BYTES) {
            return Optional.of("the path has " + bytes + " bytes; the limit for a Unix socket is "
                    + MAX_SOCKET_PATH_BYTES + ": " + socket);
        }
        return parentDirectory(socket);
    }

    /** The node creates the path itself at startup, but its parent directory must exist. */
    static Optional<String> parentDirectory(Path path) {
        Path parent = path.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            return Optional.of("directory not found: " + parent);
        }
        return Optional.empty();
    }

    private static Optional<String> privateFile(Path file) {
        return readable(file).or(() -> exposure(file));
    }

    private static Optional<String> readable(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return Optional.of("expected a regular file: " + file);
        }
        try (var channel = Files.newByteChannel(file)) {
            return channel.size() == 0 ? Optional.of("the file is empty: " + file) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.of("file not found: " + file);
        } catch (AccessDeniedException e) {
            return Optional.of("no permission to read " + file);
        } catch (IOException e) {
            return Optional.of("cannot read " + file + ": " + e.getMessage());
        }
    }

    private static Optional<String> exposure(Path file) {
        try {
            return SecretFile.exposure(file);
        } catch (IOException e) {
            return Optional.of("cannot read the mode of " + file + ": " + e.getMessage());
        }
    }

    private static Optional<String> sizeOf(Path file) {
        try {
            long bytes = Files.size(file);
            return ClusterKey.isFileLength(bytes)
                            || ProtectedKeyFile.read(file).isPresent()
                            || (ClusterKey.isFileLength(bytes - ClusterKey.BYTES) && hasNextKey(file))
                    ? Optional.empty()
                    : Optional.of("expected exactly " + ClusterKey.BYTES + " random bytes, found " + bytes
                            + " bytes in " + file);
        } catch (ClusterKeyException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Optional.of("cannot read " + file + ": " + e.getMessage());
        }
    }

    private static boolean hasNextKey(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        try {
            return ClusterKey.hasNextKey(content);
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    private static Optional<String> pem(Path file, String marker, String expected) {
        try {
            char[] text = TextInput.readSecret(file, MAX_PEM_CHARS);
            boolean found = Pattern.compile(marker, Pattern.LITERAL)
                    .matcher(CharBuffer.wrap(text))
                    .find();
            Arrays.fill(text, '\0');
            return found ? Optional.empty() : Optional.of("expected " + expected + " in " + file);
        } catch (IOException e) {
            return Optional.of("expected " + expected + " in " + e.getMessage());
        }
    }
}
