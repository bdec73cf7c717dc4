package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directories of an installed node. The {@link NodeFile}s are in {@code configuration}. If this machine has the CAs,
 * they are in its subdirectory {@code ca}, which the node cannot read, with copies of the other nodes' files in {@code
 * ca/nodes}.
 *
 * @param user the user that the node runs as; null for the user who runs this program
 */
public record Installation(
        Path configuration,
        Path data,
        Path sockets,
        @Nullable UserPrincipal user) implements Layout {
    public static final String SERVICE_USER = "craton-hsm";

    /** An instance's directories are inside those of the default node, where these names are taken. */
    private static final Pattern RESERVED =
            Pattern.compile("audit|backups|ca|client.*|cluster-level|join|key|pins|raft|unfinished-setup");

    /** The directories of {@code craton-hsm.service}, or of {@code craton-hsm@INSTANCE.service}. */
    public static Installation system(@Nullable String instance) {
        if (instance == null) {
            return new Installation(
                    Path.of("/etc/craton-hsm"), Path.of("/var/lib/craton-hsm"), Path.of("/run/craton-hsm"), lookUp());
        }
        if (!Node.isName(instance)) {
            throw new SetupException("an instance name must have 1 to 32 lower-case letters, digits and hyphens");
        }
        if (RESERVED.matcher(instance).matches()) {
            throw new SetupException("the instance name " + instance
                    + " is reserved for the files of craton-hsm.service; choose another name");
        }
        return new Installation(
                Path.of("/etc/craton-hsm", instance),
                Path.of("/var/lib/craton-hsm", instance),
                Path.of("/run/craton-hsm-" + instance),
                lookUp());
    }

    /** The user does not exist if the program was not installed from its package. */
    private static @Nullable UserPrincipal lookUp() {
        try {
            return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(SERVICE_USER);
        } catch (IOException e) {
            return null;
        }
    }

    public Path gatewaySocket() {
        return sockets.resolve("gateway.sock");
    }

    public Path statusSocket() {
        return sockets.resolve("status.sock");
    }

    /** The configuration of the PKCS#11 library. An existing one is never changed. */
    public Path clientConf() {
        return configuration.resolve("client.conf");
    }

    /** The line that {@link #clientConf} lacks for applications to use this node's socket, if any. */
    public Optional<String> missingClientLine(NodeConf conf) {
        String socket = conf.path("gateway.socket", configuration).toString();
        Pattern line = Pattern.compile("(?m)^\\h*socket\\h*=\\h*" + Pattern.quote(socket) + "\\h*(#.*)?$");
        return Files.isRegularFile(clientConf())
                        && line.matcher(SafeFiles.readText(clientConf())).find()
                ? Optional.empty()
                : Optional.of("socket = " + socket);
    }

    /** The node's configuration, if it has been set up. */
    public Optional<NodeConf> conf() {
        Path file = NodeFile.CONFIGURATION.in(configuration);
        return Files.exists(file) ? Optional.of(NodeConf.read(file)) : Optional.empty();
    }

    /** Fails if a node is configured here, or has left data. */
    public void requireUnused() {
        if (Files.exists(NodeFile.CONFIGURATION.in(configuration))) {
            throw new SetupException("a node is already configured in " + configuration);
        }
        requireNoData(data);
    }

    private static void requireNoData(Path data) {
        if (Files.exists(data.resolve("raft/identity"))) {
            throw new SetupException(data + " contains the data of a node; move it away to set up a new node here");
        }
    }

    /**
     * Installs the files of a new node with the right owners and modes. It can be repeated after an interruption, and
     * never replaces a cluster key.
     *
     * @param files all {@link NodeFile}s; the cluster key may be missing if the node gets it in another way
     * @param founding whether the node creates a new cluster at its first start, instead of waiting to be added
     */
    public void install(Map<NodeFile, byte[]> files, boolean founding) {
        requireUnused();
        NodeConf conf = NodeConf.parse(new String(content(files, NodeFile.CONFIGURATION), UTF_8));
        Path dataDirectory = conf.path("node.data-directory", configuration);
        requireNoData(dataDirectory);
        Path key = NodeFile.CLUSTER_KEY.in(configuration);
        if (Files.exists(key)
                && !MessageDigest.isEqual(SafeFiles.readUntrusted(key), files.get(NodeFile.CLUSTER_KEY))) {
            throw new SetupException(key + " contains another cluster key; move it away to set up a new node here");
        }
        FileAccess service = new FileAccess(false, user);
        SafeFiles.directory(configuration, FileAccess.PUBLIC);
        SafeFiles.directory(configuration.resolve("key"), service);
        SafeFiles.directory(dataDirectory, service);
        if (founding) {
            BootstrapFile.write(dataDirectory, service);
        } else {
            BootstrapFile.delete(dataDirectory, service);
        }
        if (!Files.isDirectory(sockets)) {
            // systemd creates it when the service starts, but "node --check" needs it before that.
            SafeFiles.directory(sockets, new FileAccess(true, user));
        }
        Path client = clientConf();
        if (!Files.exists(client)) {
            String socket = conf.path("gateway.socket", configuration).toString();
            SafeFiles.write(client, ClientFiles.gateways(List.of(socket)), FileAccess.PUBLIC);
        }
        for (NodeFile file : NodeFile.values()) {
            if (file != NodeFile.CLUSTER_KEY || files.containsKey(file)) {
                SafeFiles.write(file.in(configuration), content(files, file), access(file, configuration));
            }
        }
    }

    private static byte[] content(Map<NodeFile, byte[]> files, NodeFile file) {
        return Objects.requireNonNull(files.get(file), file.name());
    }

    @Override
    public Path secrets() {
        return configuration.resolve("ca");
    }

    @Override
    public Path directory(Purpose purpose) {
        return secrets().resolve(purpose.title());
    }

    @Override
    public Authority authority(Purpose purpose, InstantSource clock) {
        return new Authority(purpose, directory(purpose), configuration, FileAccess.PUBLIC, clock);
    }

    @Override
    public List<String> nodes() {
        Stream<String> others = SafeFiles.list(secrets().resolve("nodes")).stream()
                .filter(entry -> Files.exists(NodeFile.CONFIGURATION.in(entry)))
                .map(entry -> entry.getFileName().toString());
        return Stream.concat(ownName().stream(), others).distinct().toList();
    }

    @Override
    public Path nodeDirectory(String name) {
        return ownName().filter(name::equals).isPresent()
                ? configuration
                : secrets().resolve("nodes").resolve(name);
    }

    private Optional<String> ownName() {
        return conf().map(conf -> conf.self().name());
    }

    @Override
    public FileAccess access(NodeFile file, Path nodeDirectory) {
        return file.isSecret()
                ? new FileAccess(false, nodeDirectory.equals(configuration) ? user : null)
                : FileAccess.PUBLIC;
    }
}
