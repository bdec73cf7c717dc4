package io.craton.hsm.ops.node;

import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.formats.file.CheckedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * Rejects a cluster key that does not match the data directory. Otherwise a wrong key would be noticed only when an
 * actor fails to read its journal. The directory stores the MAC of a fixed text, which reveals nothing about the key.
 * After a key rotation, the MAC is recomputed with the active key.
 */
final class ClusterKeyCheck {
    private static final byte[] TEXT = "craton-hsm cluster key check v1".getBytes(StandardCharsets.US_ASCII);

    private static final int MAX_BYTES = 256;

    private ClusterKeyCheck() {}

    static void check(ClusterKey key, Path keyFile, Path dataDirectory) throws NodeStartException {
        CheckedFile file = file(dataDirectory);
        try {
            byte[] present = key.authenticate(Purpose.JOURNAL, TEXT);
            byte[] found = file.read(MAX_BYTES).orElse(null);
            if (found == null || key.verify(Purpose.JOURNAL, TEXT, found)) {
                if (!MessageDigest.isEqual(found, present)) {
                    file.write(present);
                }
            } else {
                throw new NodeStartException("cluster key file " + keyFile
                        + " does not match the key that data directory " + dataDirectory + " was written with");
            }
        } catch (IOException e) {
            throw new NodeStartException("cannot use " + file.path() + ": " + e.getMessage(), e);
        }
    }

    /** Associates the data directory with the active key, so that the other keys can be removed. */
    static void remember(ClusterKey key, Path dataDirectory) throws IOException {
        file(dataDirectory).write(key.authenticate(Purpose.JOURNAL, TEXT));
    }

    private static CheckedFile file(Path dataDirectory) {
        return new CheckedFile(dataDirectory.resolve("cluster-key.check"));
    }
}
