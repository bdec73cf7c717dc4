package io.craton.hsm.crypto.integrity;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.memory.BorrowedKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.Mac;

/**
 * The result of checking that the program files are unchanged since installation (ISO/IEC 19790, section 7.10.2). The
 * HMAC-SHA-256 of each file is compared with the {@code FILE.hmac} that {@code bin/craton-integrity} wrote. That key is
 * public, so the check detects corruption and mixed-up files, but not an attacker who can write both files. If the node
 * has a signing key, signatures are checked instead.
 *
 * @param intact the number of unchanged files
 * @param unknown files without a {@code FILE.hmac} or signature
 * @param changed files that were modified or cannot be read
 */
public record FileIntegrity(long intact, List<Path> unknown, List<Path> changed) {
    private static final byte[] KEY = "craton-hsm-integrity".getBytes(StandardCharsets.US_ASCII);
    private static final int PART_BYTES = 1 << 16;

    private enum Status {
        INTACT,
        UNKNOWN,
        CHANGED
    }

    private record CheckedFile(Path file, Status status) {}

    /** Checks each file against its {@code FILE.hmac}. */
    public static FileIntegrity of(List<Path> files) {
        return of(files, FileIntegrity::check);
    }

    /** Checks each file against its appended signature. */
    public static FileIntegrity signed(List<Path> files, SigningKey key) {
        return of(files, file -> check(file, key));
    }

    private static FileIntegrity of(List<Path> files, Function<Path, Status> check) {
        List<CheckedFile> checked = files.parallelStream()
                .map(file -> new CheckedFile(file, check.apply(file)))
                .toList();
        return new FileIntegrity(
                checked.stream().filter(it -> it.status() == Status.INTACT).count(),
                with(Status.UNKNOWN, checked),
                with(Status.CHANGED, checked));
    }

    private static List<Path> with(Status status, List<CheckedFile> checked) {
        return checked.stream()
                .filter(it -> it.status() == status)
                .map(CheckedFile::file)
                .toList();
    }

    private static Status check(Path file) {
        Path sidecar = file.resolveSibling(file.getFileName() + ".hmac");
        if (Files.notExists(sidecar)) {
            return Status.UNKNOWN;
        }
        try {
            String expected =
                    Files.readString(sidecar, StandardCharsets.US_ASCII).strip();
            return tag(file).toHex().equals(expected) ? Status.INTACT : Status.CHANGED;
        } catch (IOException e) {
            return Status.CHANGED;
        }
    }

    private static Status check(Path file, SigningKey key) {
        try {
            Optional<SignedFile> found = SignedFile.open(file);
            if (found.isEmpty()) {
                return Status.UNKNOWN;
            }
            try (SignedFile signed = found.get()) {
                return signed.isWhole(key.mac()) ? Status.INTACT : Status.CHANGED;
            }
        } catch (IOException e) {
            return Status.CHANGED;
        }
    }

    public static Octets tag(Path file) throws IOException {
        Mac mac = mac(KEY);
        byte[] part = new byte[PART_BYTES];
        try (InputStream content = Files.newInputStream(file)) {
            for (int got = content.read(part); got >= 0; got = content.read(part)) {
                mac.update(part, 0, got);
            }
        }
        return Octets.wrap(mac.doFinal());
    }

    /** A new HMAC-SHA-256 instance, which is not thread-safe. The key is not copied. */
    public static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256", "SunJCE");
            mac.init(new BorrowedKey("HmacSHA256", key));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no HMAC", e);
        }
    }
}
