package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.files.DirectoryLock;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.RevocationListFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** A node's directory that was copied from the machine with the CAs to the node's machine. */
public record CopiedFiles(Path directory) {

    public NodeConf conf() {
        return NodeConf.read(NodeFile.CONFIGURATION.in(directory));
    }

    /** Installs a new node with the configuration {@code conf}: see {@link Installation#install}. */
    public void install(Installation installation, NodeConf conf, boolean founding) {
        checkKey();
        Map<NodeFile, byte[]> files = read(EnumSet.allOf(NodeFile.class));
        files.put(NodeFile.CONFIGURATION, conf.text().getBytes(UTF_8));
        SafeFiles.directory(installation.configuration(), FileAccess.PUBLIC);
        try (DirectoryLock _ = DirectoryLock.take(installation.configuration())) {
            installation.install(files, founding);
        }
    }

    /**
     * Replaces the CAs' certificates and revocation lists of an installed node and, if the directory has a private key,
     * the node's key and certificate. The configuration and the cluster key are never replaced.
     */
    public Set<NodeFile> update(Installation installation) {
        Path target = installation.configuration();
        NodeConf installed = NodeConf.read(NodeFile.CONFIGURATION.in(target));
        if (!describe(installed).equals(describe(conf()))) {
            throw new SetupException(
                    directory + " is for " + describe(conf()) + ", but " + target + " has " + describe(installed));
        }
        Set<NodeFile> wanted = EnumSet.range(NodeFile.NODE_LIST, NodeFile.OPERATOR_CA);
        if (Files.exists(NodeFile.PRIVATE_KEY.in(directory))) {
            checkKey();
            wanted.addAll(Set.of(NodeFile.PRIVATE_KEY, NodeFile.CERTIFICATE));
        }
        Map<NodeFile, byte[]> files = read(wanted);
        try (DirectoryLock _ = DirectoryLock.take(target)) {
            for (Purpose purpose : Purpose.values()) {
                requireNotOlder(NodeFile.of(purpose).getFirst(), target);
            }
            files.forEach(
                    (file, content) -> SafeFiles.write(file.in(target), content, installation.access(file, target)));
        }
        return wanted;
    }

    private static String describe(NodeConf conf) {
        return "node " + conf.self().name() + " of cluster " + conf.clusterName();
    }

    /** An older list would make revoked certificates valid again. */
    private void requireNotOlder(NodeFile list, Path target) {
        RevocationListFile copy = RevocationListFile.read(list.in(directory));
        if (Files.exists(list.in(target)) && copy.isOlderThan(RevocationListFile.read(list.in(target)))) {
            throw new SetupException(list.in(directory) + " is older than " + list.in(target)
                    + "; copy the directory again from the machine with the CAs");
        }
    }

    private void checkKey() {
        X509Certificate certificate =
                PemFiles.certificates(NodeFile.CERTIFICATE.in(directory)).getFirst();
        PemFiles.privateKey(NodeFile.PRIVATE_KEY.in(directory), certificate);
    }

    private Map<NodeFile, byte[]> read(Set<NodeFile> wanted) {
        Map<NodeFile, byte[]> files = new EnumMap<>(NodeFile.class);
        wanted.forEach(file -> files.put(file, SafeFiles.read(file.in(directory))));
        return files;
    }
}
