package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The login secrets that a node has. While somebody is logged in to a token, its replicated state has the data key
 * sealed under such a secret. Each secret is a file of its own, outside the Raft log, the journal and backups, so that
 * erasing this file makes every record of the login useless ({@code docs/adr/0038}). Thread-safe.
 */
public final class LoginSecrets implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoginSecrets.class);

    /** The length of {@link Id#digest}. */
    public static final int DIGEST_BYTES = 32;

    /** The name of their directory in a node's data directory. */
    public static final String DIRECTORY = "logins";

    private static final Pattern FILE_NAME = Pattern.compile("(\\d{1,6})-([0-9a-f]{64})");

    /** @param digest the SHA-256 of the secret, which also reveals a damaged file */
    public record Id(int slot, Octets digest) {
        private static Id of(int slot, Secret secret) {
            return new Id(slot, Octets.wrap(secret.withBytes(Sha256.newDigest()::digest)));
        }
    }

    private final Optional<Path> directory;

    /** Guarded by this. */
    private final Map<Id, Secret> secrets = new HashMap<>();

    /** Orders the writing and erasing of files, without blocking those who only read a secret. */
    private final Object disk = new Object();

    private LoginSecrets(Optional<Path> directory) {
        this.directory = directory;
    }

    /** Secrets that end with the process. */
    public static LoginSecrets inMemory() {
        return new LoginSecrets(Optional.empty());
    }

    /** Reads the secrets in a directory, which need not exist. Skips unreadable files, and erases damaged ones. */
    public static LoginSecrets in(Path directory) {
        LoginSecrets found = new LoginSecrets(Optional.of(directory));
        for (File file : files(directory)) {
            try {
                found.load(file.toPath());
            } catch (IOException e) {
                LOG.warn("cannot read the login secret {}: {}", file, e.toString());
            }
        }
        return found;
    }

    /** Overwrites and deletes all files in a directory of secrets, which need not exist. */
    public static void eraseAll(Path directory) throws IOException {
        for (File file : files(directory)) {
            overwriteAndDelete(file.toPath());
        }
    }

    private static File[] files(Path directory) {
        return Objects.requireNonNullElse(directory.toFile().listFiles(File::isFile), new File[0]);
    }

    private void load(Path file) throws IOException {
        Matcher name = FILE_NAME.matcher(String.valueOf(file.getFileName()));
        if (name.matches() && Files.size(file) == DataKey.BYTES) {
            try (Secret secret = SecretMemory.ofProcess().take(Files.readAllBytes(file))) {
                int slot = Integer.parseInt(name.group(1));
                if (Id.of(slot, secret).digest().toHex().equals(name.group(2))) {
                    add(slot, secret);
                    return;
                }
            }
        }
        overwriteAndDelete(file);
    }

    /** Keeps a copy of a secret in memory. */
    public synchronized Id add(int slot, Secret secret) {
        Id id = Id.of(slot, secret);
        secrets.computeIfAbsent(id, _ -> copy(secret));
        return id;
    }

    /** A copy of a secret, which the caller closes. */
    public synchronized Optional<Secret> get(Id id) {
        return Optional.ofNullable(secrets.get(id)).map(LoginSecrets::copy);
    }

    private static Secret copy(Secret secret) {
        return SecretMemory.ofProcess().take(secret.withBytes(byte[]::clone));
    }

    public synchronized Set<Id> ids() {
        return Set.copyOf(secrets.keySet());
    }

    /** Writes a secret to disk, unless it is there already or has been erased. */
    public void save(Id id) throws IOException {
        synchronized (disk) {
            Optional<Path> missing = file(id).filter(Files::notExists);
            Optional<Secret> secret = missing.flatMap(_ -> get(id));
            if (secret.isEmpty()) {
                return;
            }
            byte[] content = secret.get().withBytes(byte[]::clone);
            try (Secret _ = secret.get()) {
                Files.createDirectories(directory.orElseThrow());
                AtomicFiles.replace(missing.orElseThrow(), content);
            } finally {
                Secrets.wipe(content);
            }
        }
    }

    /** Overwrites and deletes the file of a secret. If that fails, the secret stays among the {@link #ids}. */
    public void erase(Id id) throws IOException {
        synchronized (disk) {
            Optional<Path> file = file(id).filter(it -> !Files.notExists(it));
            if (file.isPresent()) {
                overwriteAndDelete(file.get());
            }
            synchronized (this) {
                Optional.ofNullable(secrets.remove(id)).ifPresent(Secret::close);
            }
        }
    }

    private Optional<Path> file(Id id) {
        return directory.map(it -> it.resolve(id.slot() + "-" + id.digest().toHex()));
    }

    /** A full copy-on-write file system refuses to overwrite, but still deletes. */
    private static void overwriteAndDelete(Path file) throws IOException {
        try {
            Files.write(file, new byte[DataKey.BYTES], StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Wipes the secrets in memory. Their files stay. */
    @Override
    public synchronized void close() {
        secrets.values().forEach(Secret::close);
        secrets.clear();
    }
}
