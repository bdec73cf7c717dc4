package io.craton.hsm.ops.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.formats.file.Hocon;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.config.NodeConfiguration.Cluster;
import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Limits;
import io.craton.hsm.ops.config.NodeConfiguration.Member;
import io.craton.hsm.ops.config.NodeConfiguration.Pkcs11;
import io.craton.hsm.ops.config.NodeConfiguration.Self;
import io.craton.hsm.ops.config.NodeConfiguration.SignIn;
import io.craton.hsm.ops.config.NodeConfiguration.Status;
import io.craton.hsm.ops.config.NodeConfiguration.Tls;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses a HOCON file into a {@link NodeConfiguration}, or reports all of its problems. */
final class NodeConfigurationReader {
    /** A larger file is assumed not to be a configuration file. */
    static final int MAX_FILE_BYTES = 1 << 20;

    static final int MAX_NODES = 7;
    static final int MAX_TOKEN_GROUPS = 16;
    static final int MAX_DEADLINE_SECONDS = 3_600;

    /** A higher minimum would rule out PINs that people can choose and type. */
    private static final Path ABSENT = Path.of("");

    private final Path file;
    private final Problems problems;

    private NodeConfigurationReader(Path file) {
        this.file = file;
        this.problems = new Problems(file);
    }

    static NodeConfiguration read(Path file) throws ConfigurationException {
        return new NodeConfigurationReader(file.toAbsolutePath().normalize()).read();
    }

    private NodeConfiguration read() throws ConfigurationException {
        Path base = file.getParent() == null ? ABSENT : file.getParent();
        EffectiveSettings settings = new EffectiveSettings();
        Section root = Section.root(parse().root(), base, problems, settings);
        Cluster cluster = cluster(root.section("cluster"));
        Self self = self(root.section("node"), cluster);
        Tls tls = tls(root.section("tls"));
        Optional<Admin> admin =
                root.has("admin") ? Optional.of(AdminSection.read(root.section("admin"), tls)) : Optional.empty();
        SignIn signIn = SignInSection.read(root.optionalSection("sign-in"));
        Gateway gateway = GatewaySection.read(root.section("gateway"), tls, host(cluster, self));
        Optional<NodeConfiguration.Kms> kms =
                root.has("kms") ? KmsSection.read(root.section("kms"), gateway) : Optional.empty();
        var crypto = CryptoSection.read(root.optionalSection("crypto"));
        Optional<NodeConfiguration.Kmip> kmip = root.has("kmip")
                ? Optional.of(KmsSection.readKmip(
                        root.section("kmip"), kms, tls, crypto.mechanisms().approvedOnly()))
                : Optional.empty();
        Section approvals = root.optionalSection("approvals");
        Optional<NodeConfiguration.HttpReceiver> webhook = AuditSection.receiver(approvals, "webhook");
        NodeConfiguration configuration = new NodeConfiguration(
                file,
                cluster,
                self,
                tls,
                gateway,
                kms,
                kmip,
                pkcs11(root.optionalSection("pkcs11")),
                status(root.section("status")),
                admin,
                signIn,
                root.has("jmx") ? JmxSection.read(root.section("jmx"), admin.isPresent()) : Optional.empty(),
                AuditSection.read(root.optionalSection("audit")),
                approvals(approvals, admin, signIn),
                webhook,
                crypto,
                ConfiguredDevice.readAll(root.optionalSection("devices")),
                limits(root.optionalSection("limits")),
                AlertSettings.read(root.optionalSection("alerts")),
                BackupSettings.read(root.optionalSection("backup"), self.dataDirectory()),
                LogFormat.read(root.optionalSection("log")),
                settings);
        root.refuseUnknownKeys();
        if (!problems.isEmpty()) {
            throw problems.toException();
        }
        return configuration;
    }

    /** The host that other nodes use to reach this node; empty if the configuration is invalid. */
    private static String host(Cluster cluster, Self self) {
        return cluster.nodes().stream()
                .filter(member -> member.name().equals(self.name()))
                .map(Member::host)
                .findFirst()
                .orElse("");
    }

    /** Approvals apply only if the administration API is enabled. */
    private static ApprovalRules approvals(Section section, Optional<Admin> admin, SignIn signIn) {
        return admin.map(it -> ApprovalSection.read(section, it, signIn)).orElse(ApprovalRules.STANDARD);
    }

    private Config parse() throws ConfigurationException {
        try {
            return Hocon.parse(text(), file.toString()).resolve();
        } catch (ConfigException e) {
            problems.add(oneLine(file.toString(), e));
            throw problems.toException();
        }
    }

    private String text() throws ConfigurationException {
        String problem;
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                problem = "expected a regular file";
            } else if (Files.size(file) > MAX_FILE_BYTES) {
                problem = "expected at most " + MAX_FILE_BYTES + " bytes, found " + Files.size(file);
            } else {
                return TextInput.read(file, MAX_FILE_BYTES);
            }
        } catch (NoSuchFileException e) {
            problem = "configuration file not found";
        } catch (AccessDeniedException e) {
            problem = "no permission to read the configuration file";
        } catch (FileSystemException e) {
            problem = "cannot read the configuration file: " + e.getReason();
        } catch (IOException e) {
            problem = "cannot read the configuration file: " + e.getMessage();
        }
        problems.add(file + ": " + problem);
        throw problems.toException();
    }

    private Cluster cluster(Section section) {
        String name = section.name("name");
        Path keyFile = checked(section, "key-file", section.path("key-file"), FileChecks::clusterKey);
        int tokenGroups = section.integer("token-groups", 1, MAX_TOKEN_GROUPS, 3);
        int slots = section.integer("slots", 1, SlotId.MAX_SLOTS, SlotId.MAX_SLOTS);
        List<Section> entries = section.sections("nodes");
        List<Member> nodes = new ArrayList<>();
        for (Section entry : entries) {
            nodes.add(member(entry));
        }
        if (!nodes.isEmpty()) {
            checkMembers(section, nodes);
        }
        KeyProtectionSettings protection = KeyProtectionSettings.read(section.optionalSection("key-protection"));
        section.refuseUnknownKeys();
        return new Cluster(name, keyFile, tokenGroups, slots, nodes, protection);
    }

    private static Member member(Section section) {
        Member member = new Member(
                section.name("name"),
                section.string("host", "a host name or an address"),
                section.integer("raft-port", 1, 65_535),
                section.integer("actor-port", 1, 65_535));
        section.refuseUnknownKeys();
        return member;
    }

    private static void checkMembers(Section section, List<Member> nodes) {
        if (nodes.size() > MAX_NODES) {
            section.refuse("nodes", "expected at most " + MAX_NODES + " nodes, found " + nodes.size());
        }
        Set<String> names = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member node : nodes) {
            if (!node.name().isEmpty() && !names.add(node.name())) {
                section.refuse("nodes", "two nodes are named " + node.name());
            }
            for (int port : new int[] {node.raftPort(), node.actorPort()}) {
                if (port != 0 && !node.host().isEmpty() && !addresses.add(node.host() + ":" + port)) {
                    section.refuse("nodes", node.host() + ":" + port + " is listed twice; every port must be unique");
                }
            }
        }
    }

    private Self self(Section section, Cluster cluster) {
        String name = section.name("name");
        List<String> names = cluster.nodes().stream().map(Member::name).toList();
        if (!name.isEmpty() && !names.isEmpty() && !names.contains(name)) {
            section.refuse("name", name + " is not in cluster.nodes; expected one of " + String.join(", ", names));
        }
        Path data = checked(section, "data-directory", section.path("data-directory"), FileChecks::parentDirectory);
        Optional<String> listenAddress = section.has("listen-address")
                ? Optional.of(section.string("listen-address", "a host name or an address"))
                : Optional.empty();
        section.refuseUnknownKeys();
        return new Self(name, data, listenAddress);
    }

    private Tls tls(Section section) {
        Tls tls = new Tls(
                checked(section, "ca", section.path("ca"), FileChecks::certificate),
                checked(section, "certificate", section.path("certificate"), FileChecks::certificate),
                checked(section, "private-key", section.path("private-key"), FileChecks::privateKey),
                section.has("revocation-lists") ? AdminSection.revocationLists(section) : List.of());
        section.refuseUnknownKeys();
        return tls;
    }

    private static Pkcs11 pkcs11(Section section) {
        Pkcs11 pkcs11 = new Pkcs11(
                section.integer(
                        "min-pin-length",
                        TokenLimits.MIN_PIN_BYTES,
                        TokenLimits.MAX_MIN_PIN_BYTES,
                        TokenLimits.MIN_PIN_BYTES),
                section.integer(
                        "max-failed-logins",
                        PinRecord.MIN_LIMIT,
                        PinRecord.MAX_LIMIT,
                        TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        section.refuseUnknownKeys();
        return pkcs11;
    }

    private Status status(Section section) {
        Status status = new Status(checked(section, "socket", section.path("socket"), FileChecks::socket));
        section.refuseUnknownKeys();
        return status;
    }

    private Limits limits(Section section) {
        Limits limits = new Limits(
                Duration.ofSeconds(section.integer("start-seconds", 1, MAX_DEADLINE_SECONDS, 90)),
                Duration.ofSeconds(section.integer("stop-seconds", 1, MAX_DEADLINE_SECONDS, 10)));
        section.refuseUnknownKeys();
        return limits;
    }

    static Path checked(
            Section section, String key, @Nullable Path path, Function<Path, Optional<String>> problemWith) {
        if (path != null) {
            problemWith.apply(path).ifPresent(problem -> section.refuse(key, problem));
        }
        return orAbsent(path);
    }

    static Path orAbsent(@Nullable Path path) {
        return path == null ? ABSENT : path;
    }

    /**
     * Keeps the first line of the parser's message, which has the file and line number. The rest only explains HOCON.
     */
    private static String oneLine(String file, ConfigException e) {
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("not HOCON");
        return message.startsWith(file) ? message : file + ": " + message;
    }
}
