package io.craton.hsm.audit;

import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.audit.NoteSigner;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.formats.log.AuditLogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with a node's audit signing key, which never leaves the node. It holds the public key in text form, followed
 * by the private key (PKCS#8).
 */
public final class NodeKeyFile {
    private static final int LINES = 2;
    private static final Logger LOG = LoggerFactory.getLogger(NodeKeyFile.class);

    private NodeKeyFile() {}

    /**
     * Loads the key. Generates a new one if the file is missing or damaged, or the cluster name has changed, as it does
     * after a recovery; an operator must then also renew the node's log.
     *
     * @param origin identifies the cluster
     */
    public static NoteSigner open(Path file, String origin, String node) throws IOException, AuditLogException {
        if (!Files.exists(file)) {
            return make(file, origin + "/" + node);
        }
        if (isOfAnotherNode(file, node)) {
            throw new AuditLogException(file + " does not contain the audit key of " + node);
        }
        try {
            List<String> lines = lines(file);
            NoteKey key = publicKey(lines).filter(_ -> lines.size() == LINES).orElseThrow();
            if (!key.name().equals(origin + "/" + node)) {
                LOG.warn("audit key {} belongs to a different cluster; generating a new key", key.name());
                return make(file, origin + "/" + node);
            }
            return NoteSigner.of(key, Base64.getDecoder().decode(lines.getLast()));
        } catch (GeneralSecurityException | IllegalArgumentException | NoSuchElementException e) {
            CheckedFile.setAside(file);
            return make(file, origin + "/" + node);
        }
    }

    /** False if the file is missing or damaged. */
    static boolean isOfAnotherNode(Path file, String node) throws IOException {
        return Files.exists(file)
                && publicKey(lines(file))
                        .filter(key -> !key.name().endsWith("/" + node))
                        .isPresent();
    }

    private static List<String> lines(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private static Optional<NoteKey> publicKey(List<String> lines) {
        return lines.stream().findFirst().flatMap(NoteKey::parse);
    }

    private static NoteSigner make(Path file, String name) throws IOException {
        NoteSigner signer = NoteSigner.generate(name, ModuleRandom.secure());
        byte[] key = signer.encoded();
        byte[] encoded = Base64.getEncoder().encode(key);
        try {
            PrivateFile.replace(file, out -> {
                out.write((signer.key().text() + "\n").getBytes(StandardCharsets.UTF_8));
                out.write(encoded);
                out.write('\n');
            });
        } finally {
            Arrays.fill(key, (byte) 0);
            Arrays.fill(encoded, (byte) 0);
        }
        return signer;
    }
}
