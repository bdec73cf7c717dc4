package io.craton.hsm.ops.api.download;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.api.backup.FilePart;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;

/** Copies a backup that the API returns in parts, with one part in memory at a time. */
public final class BackupParts {
    /** Requests the part that begins at an offset in bytes. */
    @FunctionalInterface
    public interface Source {
        FilePart read(long offset) throws IOException;
    }

    private BackupParts() {}

    /** Returns the SHA-256 of what it has written, in hexadecimal. */
    public static String copy(Source source, OutputStream out) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        long offset = 0;
        FilePart part;
        do {
            part = source.read(offset);
            byte[] bytes = Base64.getDecoder().decode(part.data());
            out.write(bytes);
            digest.update(bytes);
            offset += bytes.length;
        } while (!part.last());
        return HexFormat.of().formatHex(digest.digest());
    }
}
