package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.crypto.seal.StorageCrypto;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Creates the CAs, the cluster key, the first operators and the files of the first nodes of a cluster. */
public final class NewCluster {
    private static final int KEY_BYTES = 32;

    private NewCluster() {}

    public static String randomName() {
        return "craton-" + HexFormat.of().formatHex(random(4));
    }

    /**
     * Sets up the first node of a cluster on this machine, with the {@link Operators#FIRST} operators. It can be
     * repeated after an interruption, and then keeps the CAs and the cluster key.
     */
    public static void onThisMachine(Installation installation, String name, Node node) {
        onThisMachine(installation, name, node, UnaryOperator.identity());
    }

    /** @param adjustment is applied to the node's files before they are installed */
    public static void onThisMachine(
            Installation installation, String name, Node node, UnaryOperator<Map<NodeFile, byte[]>> adjustment) {
        if (!Node.isName(name)) {
            throw new SetupException("a cluster's name must have 1 to 32 lower-case letters, digits and hyphens");
        }
        installation.requireUnused();
        SafeFiles.directory(installation.configuration(), FileAccess.PUBLIC);
        SafeFiles.directory(installation.secrets(), FileAccess.PRIVATE);
        try (Cluster cluster = new Cluster(installation, InstantSource.system())) {
            installation.requireUnused();
            createAuthorities(cluster);
            createFirstOperators(cluster);
            Path key = NodeFile.CLUSTER_KEY.in(installation.configuration());
            byte[] clusterKey = Files.exists(key) ? SafeFiles.readUntrusted(key) : random(KEY_BYTES);
            NodeConf conf = NodeConf.installed(name, List.of(node.member()), node, installation)
                    .withProfile(StorageCrypto.isValidated())
                    .withBreakGlass(new Operators(cluster).createBreakGlassPassword());
            installation.install(adjustment.apply(files(cluster, node, conf, clusterKey)), true);
        }
    }

    /**
     * Creates a cluster whose nodes run on other machines, with the {@link Operators#FIRST} operators. Each node's
     * directory has the layout of {@code /etc/craton-hsm}.
     */
    public static void onSeveralMachines(Home home, String name, List<Node> nodes) {
        boolean created = create(home, name, cluster -> {
            createAuthorities(cluster);
            createFirstOperators(cluster);
            byte[] key = random(KEY_BYTES);
            String breakGlass = new Operators(cluster).createBreakGlassPassword();
            List<Member> members = nodes.stream().map(Node::member).toList();
            for (Node node : nodes) {
                NodeConf conf = NodeConf.installed(name, members, node, Installation.system(null))
                        .withProfile(StorageCrypto.isValidated())
                        .withBreakGlass(breakGlass);
                cluster.store(node.name(), files(cluster, node, conf, key));
            }
        });
        if (!created) {
            throw new SetupException("a cluster already exists in " + home.directory());
        }
    }

    /** Creates a cluster on the loopback address with the operators "demo" and "auditor", unless one exists. */
    static void demo(Home home, int size) {
        String name = randomName();
        create(home, name, cluster -> {
            createAuthorities(cluster);
            Operators operators = new Operators(cluster);
            operators.issue(new Subject("demo", List.of("administrators")), Lifetimes.DEMO);
            operators.issue(new Subject("auditor", List.of("auditors")), Lifetimes.DEMO);
            // No password, because the key file next to it has none either.
            operators.exportPkcs12("demo", new char[0]);
            String breakGlass = operators.createBreakGlassPassword();
            SafeFiles.write(home.directory().resolve("cluster.key"), random(KEY_BYTES), FileAccess.PRIVATE);
            int first = LocalPorts.freeBlock(List.of());
            List<Node> nodes = IntStream.range(0, size)
                    .mapToObj(i -> Node.demo("n" + (i + 1), new Ports(first + i * Ports.COUNT)))
                    .toList();
            List<Member> members = nodes.stream().map(Node::member).toList();
            for (Node node : nodes) {
                Path data = home.nodeDirectory(node.name()).resolve("data");
                SafeFiles.directory(home.nodeDirectory(node.name()), FileAccess.PRIVATE);
                SafeFiles.directory(data, FileAccess.PRIVATE);
                BootstrapFile.write(data, FileAccess.PRIVATE);
                NewNodes.inPlace(
                        cluster, node, NodeConf.demo(name, members, node).withBreakGlass(breakGlass));
            }
        });
    }

    /** Returns false if a cluster exists. An interrupted earlier attempt is started from scratch. */
    private static boolean create(Home home, String name, Consumer<Cluster> content) {
        Path begun = home.directory().resolve("cluster.name.begun");
        if (Files.exists(home.nameFile())) {
            return false;
        }
        requireEmpty(home, begun);
        SafeFiles.directory(home.directory(), FileAccess.PRIVATE);
        try (Cluster cluster = new Cluster(home, InstantSource.system())) {
            if (Files.exists(home.nameFile())) {
                return false;
            }
            SafeFiles.write(begun, name + "\n", FileAccess.PRIVATE);
            generated(home).forEach(SafeFiles::delete);
            content.accept(cluster);
            SafeFiles.move(begun, home.nameFile());
            return true;
        }
    }

    /** Only what an interrupted attempt has left may be deleted. */
    private static void requireEmpty(Home home, Path begun) {
        List<Path> present = generated(home);
        if (present.stream().anyMatch(entry -> Files.exists(entry.resolve("data/raft/identity")))) {
            throw new SetupException(home.directory()
                    + " contains node data but no cluster.name; refusing to overwrite it with a new cluster");
        }
        if (!present.isEmpty() && !Files.exists(begun) && !Files.exists(home.nameFile())) {
            throw new SetupException(
                    present.getFirst() + " exists but cluster.name does not; move it away or use another directory");
        }
    }

    private static List<Path> generated(Home home) {
        return SafeFiles.list(home.directory()).stream()
                .filter(entry -> entry.getFileName().toString().matches("ca|operators|cluster\\.key|n\\d+")
                        || Files.exists(NodeFile.CONFIGURATION.in(entry)))
                .toList();
    }

    private static void createAuthorities(Cluster cluster) {
        for (Purpose purpose : Purpose.values()) {
            cluster.authority(purpose).create();
        }
    }

    private static void createFirstOperators(Cluster cluster) {
        Operators.FIRST.forEach(operator -> new Operators(cluster).issue(operator, Lifetimes.OPERATOR));
    }

    /** All files of a node whose key is generated here. */
    static Map<NodeFile, byte[]> files(Cluster cluster, Node node, NodeConf conf, byte[] clusterKey) {
        KeyPair keys = Pem.newKeyPair();
        Map<NodeFile, byte[]> files = cluster.certify(node, keys.getPublic());
        files.put(NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()));
        files.put(NodeFile.CLUSTER_KEY, clusterKey);
        files.put(NodeFile.CONFIGURATION, conf.text().getBytes(UTF_8));
        return files;
    }

    static byte[] random(int length) {
        byte[] bytes = new byte[length];
        ProfileOption.random().nextBytes(bytes);
        return bytes;
    }
}
