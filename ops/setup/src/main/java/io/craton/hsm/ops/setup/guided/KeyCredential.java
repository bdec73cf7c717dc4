package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Takes the cluster key out of the files of a new node, and stores it as an encrypted systemd credential instead. The
 * plain key is never written to disk.
 *
 * @param isNewCluster whether the key was just generated, so that one from an interrupted attempt will do as well
 */
record KeyCredential(Installation installation, boolean isNewCluster) implements UnaryOperator<Map<NodeFile, byte[]>> {
    private static final String NAME = "cluster.key";

    /** The change to the files that the options ask for. */
    static UnaryOperator<Map<NodeFile, byte[]>> ifChosen(
            NodeOptions options, Installation installation, boolean isNewCluster) {
        if (!options.keyCredential()) {
            return UnaryOperator.identity();
        }
        requireSystemdCredentials();
        return new KeyCredential(installation, isNewCluster);
    }

    private static void requireSystemdCredentials() {
        if (!Systemd.isRunning()) {
            throw new SetupException("--key-credential needs systemd 250 or later, but systemd is not running");
        }
        Systemd.run("systemd-creds", "--version");
    }

    static Path file(Installation installation) {
        return installation.configuration().resolve("cluster-key.cred");
    }

    @Override
    public Map<NodeFile, byte[]> apply(Map<NodeFile, byte[]> files) {
        Map<NodeFile, byte[]> rest = new EnumMap<>(files);
        store(Objects.requireNonNull(rest.remove(NodeFile.CLUSTER_KEY)));
        // The listener passes the key on to the machines that join.
        for (String unit : List.of(Systemd.NODE_UNIT, Systemd.LISTENER_UNIT)) {
            Path directory = Path.of("/etc/systemd/system", unit + ".d");
            SafeFiles.directory(directory, FileAccess.PUBLIC);
            SafeFiles.write(
                    directory.resolve("cluster-key.conf"),
                    "[Service]\nLoadCredentialEncrypted=" + NAME + ":" + file(installation) + "\n",
                    FileAccess.PUBLIC);
        }
        Systemd.run("systemctl", "daemon-reload");
        NodeConf conf = NodeConf.parse(new String(Objects.requireNonNull(rest.get(NodeFile.CONFIGURATION)), UTF_8));
        rest.put(NodeFile.CONFIGURATION, conf.withKeyCredential(NAME).text().getBytes(UTF_8));
        return rest;
    }

    private void store(byte[] key) {
        Path file = file(installation);
        if (!Files.exists(file)) {
            SafeFiles.write(
                    file,
                    Systemd.pipe(key, "systemd-creds", "encrypt", "--name=" + NAME, "-", "-"),
                    FileAccess.PRIVATE);
        }
        byte[] stored = Systemd.pipe(new byte[0], "systemd-creds", "decrypt", "--name=" + NAME, file.toString(), "-");
        if (!isNewCluster && !MessageDigest.isEqual(stored, key)) {
            throw new SetupException(file + " contains another cluster key; move it away to set up a new node here");
        }
    }
}
