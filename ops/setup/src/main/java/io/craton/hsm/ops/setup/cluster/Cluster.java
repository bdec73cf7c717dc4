package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.files.DirectoryLock;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The files of a cluster on the machine that has its CAs. They are locked until this is closed. For one thread. */
public final class Cluster implements AutoCloseable {
    private final Layout layout;
    private final InstantSource clock;
    private final DirectoryLock lock;

    Cluster(Layout layout, InstantSource clock) {
        this.layout = layout;
        this.clock = clock;
        this.lock = DirectoryLock.take(layout.secrets());
    }

    /** Takes the lock. Fails if there is no cluster, or its CAs are on another machine. */
    public static Cluster open(Layout layout) {
        return open(layout, InstantSource.system());
    }

    static Cluster open(Layout layout, InstantSource clock) {
        switch (layout) {
            case Home home -> {
                if (!Files.exists(home.nameFile())) {
                    throw new SetupException("no cluster found in " + home.directory());
                }
            }
            case Installation installation -> {
                if (!Files.isDirectory(installation.secrets())) {
                    throw new SetupException("the cluster's CAs are not in " + installation.secrets()
                            + "; run this command on the machine where the cluster was created"
                            + " (after init, with --home DIRECTORY)");
                }
            }
        }
        return new Cluster(layout, clock);
    }

    public Layout layout() {
        return layout;
    }

    public Instant now() {
        return clock.instant();
    }

    public Authority authority(Purpose purpose) {
        return layout.authority(purpose, clock);
    }

    /** The configurations of the known nodes. */
    public List<NodeConf> nodes() {
        return layout.nodes().stream().map(this::node).toList();
    }

    /** The configuration of the first known node, which new nodes take their settings from. */
    public NodeConf model() {
        return layout.nodes().stream()
                .findFirst()
                .map(this::node)
                .orElseThrow(() -> new SetupException("no node is configured for the CAs in " + layout.secrets()));
    }

    /** The configuration of a node. Fails unless the node is known. */
    public NodeConf node(String name) {
        List<String> names = layout.nodes();
        if (!names.contains(name)) {
            throw new SetupException(
                    "no node " + name + " in " + layout.secrets() + "; the nodes are: " + String.join(" ", names));
        }
        return NodeConf.read(NodeFile.CONFIGURATION.in(layout.nodeDirectory(name)));
    }

    /** Whether all nodes run in a {@link Home} on the loopback address. */
    public boolean isDemo() {
        return layout instanceof Home && model().self().host().equals(Node.LOOPBACK);
    }

    /** The certificate that a known node was given last. */
    public X509Certificate certificateOf(String node) {
        return PemFiles.certificates(NodeFile.CERTIFICATE.in(layout.nodeDirectory(node)))
                .getFirst();
    }

    /**
     * Issues the certificate of a node that joins from another machine, and remembers the node. Repeating it for the
     * same name replaces what is remembered.
     *
     * @param members the new node's {@code cluster.nodes}: the present members and itself
     * @return its files, except the two keys. The configuration is that of the {@link #model}: apply {@link NodeConf#at}.
     */
    public Map<NodeFile, byte[]> admit(Node node, List<Member> members, PublicKey key) {
        NodeConf model = model();
        if (model.self().name().equals(node.name())) {
            throw new SetupException("the cluster already has a node " + node.name());
        }
        Map<NodeFile, byte[]> files = certify(node, key);
        files.put(NodeFile.CONFIGURATION, model.forNewNode(members, node).text().getBytes(UTF_8));
        SafeFiles.delete(NodeFile.PRIVATE_KEY.in(layout.nodeDirectory(node.name())));
        store(node.name(), files);
        return files;
    }

    /** Issues a certificate for the node's name and host. Returns it with the CAs' files. */
    Map<NodeFile, byte[]> certify(Node node, PublicKey key) {
        X509Certificate certificate = issueNode(node.name(), node.certified(), key, Lifetimes.NODE);

        Map<NodeFile, byte[]> files = published();
        files.put(NodeFile.CERTIFICATE, Pem.of(certificate));
        return files;
    }

    X509Certificate issueNode(String name, List<String> hosts, PublicKey key, Duration lifetime) {
        return authority(Purpose.NODES).issueNode(name, hosts, key, lifetime);
    }

    /** Writes files into a node's directory. */
    void store(String node, Map<NodeFile, byte[]> files) {
        Path directory = layout.nodeDirectory(node);
        if (!Files.isDirectory(directory)) {
            SafeFiles.directory(directory, FileAccess.PRIVATE);
        }
        if (files.containsKey(NodeFile.CLUSTER_KEY)) {
            SafeFiles.directory(directory.resolve("key"), FileAccess.PRIVATE);
        }
        new EnumMap<>(files)
                .forEach((file, content) ->
                        SafeFiles.write(file.in(directory), content, layout.access(file, directory)));
    }

    /** The certificates and revocation lists of the CAs. */
    Map<NodeFile, byte[]> published() {
        Map<NodeFile, byte[]> files = new EnumMap<>(NodeFile.class);
        for (Purpose purpose : Purpose.values()) {
            Authority authority = authority(purpose);
            List<Path> sources = List.of(authority.revocationListFile(), authority.certificateFile());
            for (int i = 0; i < sources.size(); i++) {
                files.put(NodeFile.of(purpose).get(i), SafeFiles.read(sources.get(i)));
            }
        }
        return files;
    }

    void renewList(Purpose purpose) {
        authority(purpose).writeRevocationList();
        distribute();
    }

    /** Updates the copies of the CAs' files in the nodes' directories. */
    void distribute() {
        Map<NodeFile, byte[]> current = published();
        for (String node : layout.nodes()) {
            Path directory = layout.nodeDirectory(node);
            current.forEach((file, content) -> {
                Path copy = file.in(directory);
                if (Files.exists(copy) && !Arrays.equals(SafeFiles.read(copy), content)) {
                    SafeFiles.write(copy, content, layout.access(file, directory));
                }
            });
        }
    }

    @Override
    public void close() {
        lock.close();
    }
}
