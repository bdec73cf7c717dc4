package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes that {@code bin/craton up}, {@code add} and {@code remove} make to the files of a {@link Home}.
 *
 * @param module the PKCS#11 library, for the applications' configuration
 */
public record LocalCluster(Home home, Path module) {
    /** {@code sun_path} holds 108 bytes with its terminating zero (unix(7)). */
    private static final int MAX_SOCKET_PATH_BYTES = 107;

    private static final int PIN_BYTES = 8;

    /** Creates a demo cluster unless one exists, and the PINs and the applications' configuration. */
    public void prepare(int size) {
        if (!Files.exists(home.nameFile())) {
            checkDirectory(size);
            NewCluster.demo(home, size);
        }
        try (Cluster cluster = Cluster.open(home)) {
            if (!cluster.isDemo()) {
                throw new SetupException("the nodes of the cluster in " + home.directory()
                        + " run on separate machines; see docs/operate/running-nodes.md for how to start them");
            }
            for (String pin : List.of("so.pin", "user.pin")) {
                // No trailing newline, because tools use the file's content as is.
                if (!Files.exists(home.directory().resolve(pin))) {
                    write(pin, HexFormat.of().formatHex(NewCluster.random(PIN_BYTES)));
                }
            }
            writeClientFiles(cluster);
        }
    }

    private void checkDirectory(int size) {
        String socket = socket("n" + size);
        int bytes = socket.getBytes(UTF_8).length;
        if (bytes > MAX_SOCKET_PATH_BYTES) {
            throw new SetupException("the socket path " + socket + " is " + bytes + " bytes long, but the limit is "
                    + MAX_SOCKET_PATH_BYTES + "; set CRATON_HOME to a shorter directory");
        }
        if (socket.chars().anyMatch(Character::isISOControl)) {
            throw new SetupException("CRATON_HOME contains a control character");
        }
    }

    /**
     * Creates the files of a node under the next name that was never used. A node on this machine is returned again
     * until it is {@link #added}.
     */
    public Member add(String host) {
        try (Cluster cluster = Cluster.open(home)) {
            Optional<String> unfinished = home.nodes().stream()
                    .filter(name -> Files.exists(marker(name)))
                    .findFirst();
            if (unfinished.isPresent()) {
                return cluster.node(unfinished.get()).self();
            }
            cluster.authority(Purpose.NODES).requireKey();
            boolean local = host.equals(Node.LOOPBACK);
            if (Node.isLocal(host) && !(local && cluster.isDemo())) {
                throw new SetupException("specify an address or host name at which the other nodes reach the new node");
            }
            List<Member> members = cluster.nodes().stream().map(NodeConf::self).toList();
            Node node = local
                    ? Node.demo(nextName(), new Ports(LocalPorts.freeBlock(members)))
                    : new Node(nextName(), host, Ports.STANDARD);
            if (local) {
                SafeFiles.directory(home.nodeDirectory(node.name()), FileAccess.PRIVATE);
                SafeFiles.write(marker(node.name()), "", FileAccess.PRIVATE);
            }
            NewNodes.add(cluster, node);
            return node.member();
        }
    }

    private String nextName() {
        int highest = Stream.of(home.directory(), home.removed())
                .flatMap(directory -> SafeFiles.list(directory).stream())
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.matches("n\\d{1,9}"))
                .mapToInt(name -> Integer.parseInt(name.substring(1)))
                .max()
                .orElse(0);
        return "n" + (highest + 1);
    }

    /** Tells applications about a node that has become a member. */
    public void added(String name) {
        try (Cluster cluster = Cluster.open(home)) {
            cluster.node(name);
            SafeFiles.delete(marker(name));
            writeClientFiles(cluster);
        }
    }

    /** Moves the files of a former member away and revokes its certificates, if the key of the CA is here. */
    public void removed(String name) {
        try (Cluster cluster = Cluster.open(home)) {
            cluster.node(name);
            Authority authority = cluster.authority(Purpose.NODES);
            NodeCertificateRenewal certificates = new NodeCertificateRenewal(cluster);
            if (Files.exists(authority.keyFile())) {
                certificates.revokeAll(name);
            } else {
                certificates.forget(name);
            }
            writeClientFiles(cluster);
        }
    }

    private void writeClientFiles(Cluster cluster) {
        if (cluster.isDemo()) {
            List<String> sockets = home.nodes().stream()
                    .filter(name -> !Files.exists(marker(name)))
                    .map(this::socket)
                    .toList();
            write("client.conf", ClientFiles.gateways(sockets));
            write("java-pkcs11.conf", ClientFiles.java(module));
            write("craton-hsm.module", ClientFiles.p11Kit(module));
        }
    }

    private void write(String file, String text) {
        SafeFiles.write(home.directory().resolve(file), text, FileAccess.PRIVATE);
    }

    private String socket(String node) {
        return home.nodeDirectory(node).resolve("gateway.sock").toString();
    }

    private Path marker(String node) {
        return home.nodeDirectory(node).resolve("adding");
    }
}
