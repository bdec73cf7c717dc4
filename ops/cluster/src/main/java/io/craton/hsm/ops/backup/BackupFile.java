package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.ops.files.PrivateFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The backup format: a ZIP archive with unmodified snapshot files (their contents are sealed with the cluster key), a
 * {@link Manifest} and the manifest's MAC. Since level 5, the archive is {@linkplain BackupEncryption encrypted} as a
 * whole.
 */
public final class BackupFile {
    private static final String MANIFEST = "manifest.json";
    private static final String CODE = "manifest.hmac-sha256";
    private static final int MAX_MANIFEST_BYTES = 16 << 20;
    private static final int CODE_BYTES = 32;

    private BackupFile() {}

    /** Returns the digests of all files under {@code directory}, by relative path. */
    static Map<String, String> digests(Path directory) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Path file : files(directory)) {
            digests.put(directory.relativize(file).toString(), digest(file));
        }
        return digests;
    }

    /** SHA-256, in hexadecimal. */
    static String digest(Path file) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Writes the backup atomically and durably, with mode 0600. */
    static void write(Path target, Manifest manifest, Path directory, ClusterKey key, boolean isEncrypted)
            throws IOException {
        byte[] contents = manifest.encode();
        PrivateFile.Content archive = out -> {
            ZipOutputStream zip = new ZipOutputStream(out);
            // Encrypted data does not compress.
            zip.setLevel(0);
            put(zip, MANIFEST, contents);
            put(zip, CODE, key.authenticate(Purpose.BACKUP, contents));
            for (String name : manifest.files().keySet()) {
                zip.putNextEntry(new ZipEntry(name));
                Files.copy(directory.resolve(name), zip);
                zip.closeEntry();
            }
            zip.finish();
        };
        PrivateFile.replace(target, isEncrypted ? out -> BackupEncryption.encrypt(archive, key, out) : archive);
    }

    /**
     * Authenticates a backup of any version, and extracts its snapshots into a new directory. If the file still has the
     * name of a backup, it must be that backup.
     *
     * @throws BackupException if it was created with a different cluster key, or is damaged, truncated or replaced
     */
    public static Manifest unpack(Path backup, ClusterKey key, Path directory) throws BackupException {
        try {
            DirectoryStore.createPrivate(directory);
            Path decrypted = directory.resolve("archive.zip");
            try {
                Path archive = decrypt(backup, key, decrypted) ? decrypted : backup;
                Manifest manifest = manifest(archive, key);
                Optional<BackupName> name = BackupName.parse(String.valueOf(backup.getFileName()));
                if (name.isPresent()) {
                    name.get().require(manifest);
                }
                extract(archive, manifest, directory);
                return manifest;
            } finally {
                Files.deleteIfExists(decrypted);
            }
        } catch (IOException e) {
            throw unreadable(backup, e);
        }
    }

    /** Returns false if the backup is a plain archive. */
    private static boolean decrypt(Path backup, ClusterKey key, Path archive) throws IOException, BackupException {
        try (InputStream in = Files.newInputStream(backup)) {
            if (!BackupEnvelope.begins(in)) {
                return false;
            }
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(backup));
                OutputStream out = Files.newOutputStream(archive)) {
            BackupEncryption.decrypt(in, key, out);
            return true;
        }
    }

    private static void put(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }

    /**
     * Reads and authenticates the manifest.
     *
     * @throws BackupException if the backup was created with a different cluster key or was modified
     */
    private static Manifest manifest(Path backup, ClusterKey key) throws BackupException {
        try (ZipFile zip = new ZipFile(backup.toFile())) {
            byte[] contents = content(zip, MANIFEST, MAX_MANIFEST_BYTES);
            if (!key.verify(Purpose.BACKUP, contents, content(zip, CODE, CODE_BYTES))) {
                throw new BackupException(
                        backup + " was created with a different cluster key, or its manifest was modified");
            }
            return Manifest.decode(contents);
        } catch (IOException e) {
            throw unreadable(backup, e);
        }
    }

    /**
     * Extracts exactly the files listed in the manifest into {@code directory}.
     *
     * @throws BackupException if a file is missing or does not match its digest
     */
    private static void extract(Path backup, Manifest manifest, Path directory) throws BackupException {
        try (ZipFile zip = new ZipFile(backup.toFile())) {
            for (Map.Entry<String, String> file : manifest.files().entrySet()) {
                Path target = directory.resolve(file.getKey());
                Files.createDirectories(target.resolveSibling(".").normalize());
                MessageDigest digest = Sha256.newDigest();
                try (InputStream in = zip.getInputStream(entry(zip, file.getKey()));
                        OutputStream out = new DigestOutputStream(Files.newOutputStream(target), digest)) {
                    in.transferTo(out);
                }
                if (!HexFormat.of().formatHex(digest.digest()).equals(file.getValue())) {
                    throw new BackupException("the file " + file.getKey() + " in " + backup + " is damaged");
                }
            }
        } catch (IOException e) {
            throw unreadable(backup, e);
        }
    }

    private static byte[] content(ZipFile zip, String name, int max) throws IOException, BackupException {
        try (InputStream in = zip.getInputStream(entry(zip, name))) {
            byte[] content = in.readNBytes(max + 1);
            if (content.length > max) {
                throw new BackupException(name + " in " + zip.getName() + " exceeds the size limit");
            }
            return content;
        }
    }

    private static ZipEntry entry(ZipFile zip, String name) throws BackupException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new BackupException(zip.getName() + " has no file " + name);
        }
        return entry;
    }

    private static BackupException unreadable(Path backup, IOException failure) {
        return failure instanceof ZipException
                ? new BackupException(backup + " is damaged or is not a backup: " + failure.getMessage())
                : new BackupException("cannot read or unpack " + backup + ": " + failure, failure);
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
