package io.craton.hsm.ops.dev;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.formats.certificate.ApplicationCertificate;
import io.craton.hsm.formats.file.Hocon;
import io.craton.hsm.ops.api.application.ClientInterface;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.LocalCluster;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import io.craton.hsm.ops.setup.pki.Subject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The files of the node: those of a demo cluster with one node, and a configuration with the options of this run. */
record DevFiles(Path directory, DevOptions options) {
    /** Operators who can approve the use of keys and access to them, and can read the audit log. */
    static final List<String> APPROVERS = List.of("alice", "bob");

    private static final String NODE = "n1";
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(3_650);
    private static final String CA_BUNDLE = "python-cas.pem";

    /** Those of Debian and of Red Hat. */
    private static final List<String> SYSTEM_CAS =
            List.of("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt");

    /** The PKCS#11 library that belongs to this program. The launchers name it. */
    static Path module() {
        return Path.of(System.getProperty("craton.module", "libcraton_hsm.so"));
    }

    /** Creates what is missing, and returns the configuration. */
    NodeConfiguration create() throws ConfigurationException {
        keepPin(userPin(), options.pin, "--pin");
        keepPin(soPin(), options.soPin, "--so-pin");
        Home home = new Home(directory);
        new LocalCluster(home, module()).prepare(1);
        Path node = home.nodeDirectory(NODE);
        Map<String, Object> settings = settings();
        if (!options.host.equals(DevOptions.LOOPBACK) || !options.tlsNames.isEmpty()) {
            certifyListeners(home, settings);
        }
        String text = ConfigFactory.parseMap(settings)
                .withFallback(Hocon.parse(SafeFiles.readText(node.resolve("node.conf")), "node.conf"))
                .withoutPath("jmx")
                .root()
                .render(ConfigRenderOptions.concise().setFormatted(true));
        Path file = node.resolve("dev.conf");
        SafeFiles.write(file, text, FileAccess.PRIVATE);
        NodeConfiguration loaded = NodeConfiguration.load(file);
        writeCaBundle(loaded.tls().ca());
        try (Cluster cluster = Cluster.open(home)) {
            APPROVERS.forEach(name -> addApprover(new Operators(cluster), loaded, name));
        }
        return loaded;
    }

    /** Writes the approver's profile for {@code craton-admin}, whose port may differ from that of an earlier run. */
    private void addApprover(Operators operators, NodeConfiguration node, String name) {
        NodeConfiguration.Admin admin = node.admin().orElseThrow();
        Path profiles = directory.resolve("admin.profiles");
        if (Files.notExists(operators.certificateFile(name))) {
            operators.issue(
                    new Subject(name, List.of("approvers", "crypto-officers", "security-officers", "auditors")),
                    CERTIFICATE_LIFETIME);
        }
        SafeFiles.directory(profiles, FileAccess.PRIVATE);
        SafeFiles.write(
                profiles.resolve(name + ".conf"),
                "endpoint = %s\nca = %s\ncertificate = %s\nprivate-key = %s\n"
                        .formatted(
                                node.httpsUrl(admin.host(), admin.port()),
                                node.tls().ca(),
                                operators.certificateFile(name),
                                operators.keyFile(name)),
                FileAccess.PRIVATE);
    }

    /** Python trusts only one file. Without the machine's CAs in it, pip would stop working in the same shell. */
    private void writeCaBundle(Path ca) {
        // That file is copied as it is, because only Python reads it.
        byte[] others = Stream.concat(Stream.ofNullable(System.getenv("REQUESTS_CA_BUNDLE")), SYSTEM_CAS.stream())
                .map(Path::of)
                .filter(it -> Files.isRegularFile(it) && Files.isReadable(it) && !it.endsWith(CA_BUNDLE))
                .findFirst()
                .map(SafeFiles::read)
                .orElse(new byte[0]);
        ByteArrayOutputStream bundle = new ByteArrayOutputStream();
        bundle.writeBytes(SafeFiles.read(ca));
        bundle.write('\n');
        bundle.writeBytes(others);
        SafeFiles.write(caBundle(), bundle.toByteArray(), FileAccess.PRIVATE);
    }

    Path caBundle() {
        return directory.resolve(CA_BUNDLE);
    }

    /** A token keeps its PINs, so a later run must not print others. */
    private static void keepPin(Path file, String pin, String option) {
        if (Files.notExists(file)) {
            SafeFiles.write(file, pin, FileAccess.PRIVATE);
        } else if (!SafeFiles.readText(file).equals(pin)) {
            throw new SetupException("the token was created with another " + option + "; repeat the one in " + file);
        }
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>(options.ports());
        settings.put("gateway.tls.host", options.host);
        settings.put("admin.host", options.host);
        settings.put("admin.metrics", options.host.equals(DevOptions.LOOPBACK) ? "loopback" : "operators");
        settings.put("cluster.token-groups", 1);
        settings.put("crypto.pin-iterations", PinWrap.MIN_ITERATIONS);
        settings.put("crypto.allow-unlocked-memory", true);
        settings.put("alerts.backup-age-seconds", 0);
        settings.put("alerts.disk-free-percent", 0);
        // The image names the socket that its health check asks.
        Optional.ofNullable(System.getProperty("craton.status-socket"))
                .ifPresent(it -> settings.put("status.socket", it));
        return settings;
    }

    /** The node's own certificate has only the loopback names. */
    private void certifyListeners(Home home, Map<String, Object> settings) {
        List<String> names = Stream.concat(
                        Stream.of("localhost", DevOptions.LOOPBACK, options.host), options.tlsNames.stream())
                .filter(name -> !Hosts.isWildcard(name))
                .distinct()
                .toList();
        KeyPair keys = Pem.newKeyPair();
        Path certificate = home.nodeDirectory(NODE).resolve("listener.pem");
        Path key = certificate.resolveSibling("listener.key");
        try (Cluster cluster = Cluster.open(home)) {
            X509Certificate issued = cluster.authority(Purpose.NODES)
                    .issue(new Subject("dev", List.of()), names, keys.getPublic(), CERTIFICATE_LIFETIME);
            SafeFiles.write(certificate, Pem.of(issued), FileAccess.PRIVATE);
            SafeFiles.write(key, Pem.of(keys.getPrivate()), FileAccess.PRIVATE);
        }
        for (String listener : List.of("gateway.tls", "admin")) {
            settings.put(listener + ".certificate", certificate.toString());
            settings.put(listener + ".private-key", key.toString());
        }
    }

    /** Writes the files of a KMIP client. It keeps the certificate of an earlier run, and returns its credential. */
    Credential writeKmipClient(NodeConfiguration node) throws IOException, GeneralSecurityException {
        Path certificate = kmip().resolve("client.pem");
        SafeFiles.directory(kmip(), FileAccess.PRIVATE);
        if (Files.notExists(certificate)
                || expiresSoon(PemFiles.certificates(certificate).getFirst())) {
            try (ApplicationCertificate issued =
                    ApplicationCertificate.issue(DevToken.APPLICATION, ClientProfile.PYKMIP, null, null, new char[0])) {
                // The certificate is written last, and shows that the key is there.
                issued.files()
                        .reversed()
                        .forEach((name, content) -> SafeFiles.write(kmip().resolve(name), content, FileAccess.PRIVATE));
            }
        }
        NodeConfiguration.Kmip listener = node.kmip().orElseThrow();
        SafeFiles.write(kmip().resolve("ca.pem"), SafeFiles.read(node.tls().ca()), FileAccess.PRIVATE);
        SafeFiles.write(
                kmip().resolve("pykmip.conf"),
                ClientInterface.KMIP
                        .template(ClientProfile.PYKMIP)
                        .replace("{kmipHosts}", node.advertisedHost(listener.host()))
                        .replace("{kmipPort}", String.valueOf(listener.port()))
                        .replace("{directory}", kmip().toString()),
                FileAccess.PRIVATE);
        return new Credential.Enrolled(
                Sha256.hex(PemFiles.certificates(certificate).getFirst().getEncoded()));
    }

    private static boolean expiresSoon(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant().minus(Duration.ofDays(30)).isBefore(TimeOfDay.CLOCK.instant());
    }

    /** Writes the PINs of these tokens as {@code craton-admin apply} reads them, and returns their directory. */
    Path writePins(Set<String> labels) {
        Path pins = directory.resolve("pins");
        SafeFiles.directory(pins, FileAccess.PRIVATE);
        for (String label : labels) {
            SafeFiles.write(pins.resolve(AdminCommand.encoded(label) + ".user.pin"), options.pin, FileAccess.PRIVATE);
            SafeFiles.write(pins.resolve(AdminCommand.encoded(label) + ".so.pin"), options.soPin, FileAccess.PRIVATE);
        }
        return pins;
    }

    Path userPin() {
        return directory.resolve("user.pin");
    }

    Path soPin() {
        return directory.resolve("so.pin");
    }

    Path kmip() {
        return directory.resolve("kmip");
    }

    /** A file of the operator who has all roles but that of an approver or auditor. */
    Path operator(String extension) {
        return directory.resolve("operators/demo" + extension);
    }
}
