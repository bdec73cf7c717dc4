package io.craton.hsm.ops.cluster;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Sets up HAProxy and the programs of {@code docs/integrate/apis.md} as their guides show. Each program has its own
 * host and application, with only the grants of its guide. A method returns the guide's check, which calls the cluster
 * every time, and skips the test if the program is not installed.
 */
public final class KmsGuides {
    private static final String EXAMPLE_ADDRESS = "kms.example.org:8200";

    /** Not a name in the nodes' certificates, as in a real installation. */
    public static final String PROXY_HOST = "127.0.0.2";

    private static final Pattern SPRING_VAULT_JAR =
            Pattern.compile("(spring-|jackson-(core|databind|annotations)|commons-logging|micrometer-(commons|obs)).*");

    private final TestCluster cluster;
    private final Path root;
    private final int port = FreePorts.take();
    private final String address = PROXY_HOST + ":" + port;
    private final List<ProgramHost> hosts = new ArrayList<>();

    public KmsGuides(TestCluster cluster, Path root) {
        this.cluster = cluster;
        this.root = root;
    }

    /** Must run before the others. */
    public void startHaproxy() throws IOException {
        ProgramHost host = host("haproxy");
        host.run("mkdir etc/haproxy etc/craton-hsm; cp " + cluster.caFile() + " etc/craton-hsm/ca.pem");
        Guide guide = addressed(Guide.read(host, "haproxy.md"))
                .with("DNS:kms.example.org", "DNS:kms.example.org,DNS:*.kms.example.org,IP:" + PROXY_HOST)
                .with("bind :8200", "bind " + address);
        for (int i = 1; i <= 3; i++) {
            guide = guide.with(
                    "192.0.2.1" + i + ":7110",
                    "127.0.0.1:"
                            + cluster.kmsPort("n" + Math.min(i, cluster.nodes().size())));
        }
        guide.follow(SET_UP);
        Process server = host.start("/usr/sbin/haproxy", "-db", "-f", "etc/haproxy/haproxy.cfg");
        awaitServer(host, server, check(guide));
    }

    public Request vaultCommand() throws IOException {
        Guide guide = registered("vault-cli", CondaProgram.VAULT.path()).guide("vault.md#the-vault-command");
        assertThat(guide.follow(SET_UP)).contains("shop-orders\nshop-receipts", "----\ndatabase");
        return check(guide, "order 1001", "valid    true", "correct horse");
    }

    /** The check restarts the server, because a running Vault does not need its seal. */
    public Request vaultServer() throws IOException {
        Guide guide =
                addressed(guide("vault-unseal", CondaProgram.VAULT.path())).with("8300", FreePorts.take());
        GuideServer vault = GuideServer.started(guide, 0, () -> guide.start("Start Vault"));
        awaitServer(guide.host(), vault.process(), () -> guide.follow("Initialise Vault"));
        return restarting(
                vault, check(guide, "transit", "Initialized              true", "Sealed                   false"));
    }

    public Request sops() throws IOException {
        Guide guide = guide("sops", CondaProgram.SOPS.path());
        assertThat(guide.follow(SET_UP)).contains("vault:v1:").doesNotContain("correct horse");
        return check(guide, "password: correct horse");
    }

    public Request cosign() throws IOException {
        Guide guide = guide("cosign", CondaProgram.COSIGN.path());
        guide.follow(SET_UP);
        guide.host().grants().keepOnlyUse(guide);
        return check(guide, "Verified OK");
    }

    public Request openTofu() throws IOException {
        Guide guide = guide("opentofu", CondaProgram.OPENTOFU.path());
        guide.follow(SET_UP);
        assertThat(guide.host().root().resolve("terraform.tfstate"))
                .content()
                .contains("encrypted_data")
                .doesNotContain("correct horse");
        return check(guide, "correct horse");
    }

    public Request hvac() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/hvac")), "python3-hvac is not installed");
        Guide guide = registered("hvac").guide("vault.md#hvac");
        guide.follow(SET_UP);
        return check(guide, "decrypted: order 1001", "password: correct horse");
    }

    public Request springVault() throws IOException {
        Guide guide = registered("spring-vault").guide("vault.md#spring-vault");
        linkJars(
                guide.host(),
                jar -> SPRING_VAULT_JAR
                        .matcher(String.valueOf(jar.getFileName()))
                        .matches());
        guide.follow(SET_UP);
        return check(guide, "decrypted: order 1001", "password: correct horse");
    }

    /** The check restarts the server, which otherwise keeps the key in memory. */
    public Request mariaDb() throws IOException {
        needs("mariadbd", "curl");
        assumeTrue(
                Files.exists(Path.of("/usr/lib/mysql/plugin/hashicorp_key_management.so")),
                "mariadb-plugin-hashicorp-key-management is not installed");
        Guide guide = addressed(guide("mariadb")).with("mariadb -e", "mariadb --no-defaults --socket=data/socket -e");
        ProgramHost host = guide.host();
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);
        String options = " --datadir=$PWD/data --user=$(id -un) --innodb-log-file-size=4M";
        host.run("mariadb-install-db --no-defaults --skip-test-db" + options);
        String start = "set -a; . etc/craton-hsm/mariadb.env; exec mariadbd"
                + " --defaults-file=etc/mysql/mariadb.conf.d/hashicorp_key_management.cnf"
                + " --skip-networking --socket=$PWD/data/socket" + options;
        GuideServer server = GuideServer.started(guide, 0, () -> host.start("bash", "-ec", start));
        awaitServer(host, server.process(), () -> guide.follow("Create a table"));
        Request check = restarting(server, check(guide, "order 1001", "shop/orders\t1"));
        // The restart also writes the table to its file.
        check.send();
        assertThat(host.root().resolve("data/shop/orders.ibd"))
                .content(StandardCharsets.ISO_8859_1)
                .doesNotContain("order 1001");
        return check;
    }

    public Request curl() throws IOException {
        Guide guide = nativeApi("curl", "curl-invoices");
        return () -> assertThat(guide.follow("Sign with curl")).contains("Verified OK");
    }

    public Request grpcurl() throws IOException {
        Guide guide = addressed(nativeApi("grpcurl", "invoices", CondaProgram.GRPCURL.path()));
        assertThat(guide.follow("Describe the service")).contains("rpc Sign");
        return () -> assertThat(guide.follow("Sign with grpcurl")).contains("Verified OK");
    }

    /** curl and grpcurl share a guide, but only grpcurl may be missing. */
    private Guide nativeApi(String application, String key, Path... programs) throws IOException {
        ProgramHost host = registered(application, programs);
        Guide guide = host.granted(Guide.read(host, "grpcurl.md").with("invoices", key));
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);
        return guide;
    }

    /** The host and port of HAProxy. */
    public String address() {
        return address;
    }

    public KmsStreams streams() throws IOException {
        return new KmsStreams(registered("streams"));
    }

    public void stop() throws InterruptedException {
        for (ProgramHost host : hosts.reversed()) {
            host.stop();
        }
    }

    private Guide guide(String name, Path... programs) throws IOException {
        return registered(name, programs).guide(name + ".md");
    }

    /** A host with the API token and the files that all guides expect. */
    public ProgramHost registered(String application, Path... programs) throws IOException {
        return registered("apis.md", "Install the API token", application, programs);
    }

    /** The same with the credential of another page, which the section {@code setUp} installs. */
    public ProgramHost registered(String page, String setUp, String application, Path... programs) throws IOException {
        ProgramHost host = host(application);
        for (Path program : programs) {
            host.install(program);
        }
        Guide preparations = addressed(Guide.read(host, page));
        host.grants().register(preparations);
        host.run("cp ../haproxy/kms-ca.pem .");
        preparations.follow(setUp);
        return host;
    }

    public ProgramHost host(String application) throws IOException {
        ProgramHost host = ProgramHost.empty(cluster, root.resolve(application), application);
        hosts.add(host);
        return host;
    }

    public Guide addressed(Guide guide) {
        return guide.with(EXAMPLE_ADDRESS, address);
    }

    public static Request check(Guide guide, String... expected) {
        return () -> {
            String output = guide.follow(CHECK);
            List.of(expected).forEach(text -> assertThat(output).contains(text));
        };
    }

    public static Request restarting(GuideServer first, Request check) {
        AtomicReference<GuideServer> server = new AtomicReference<>(first);
        return () -> {
            GuideServer next = server.get().restarted();
            server.set(next);
            awaitServer(next.guide().host(), next.process(), check);
        };
    }

    /** Repeats a request until a server that is starting answers it. Fails if the server exits. */
    public static void awaitServer(ProgramHost host, Process server, Request request) throws IOException {
        try {
            Awaitility.await()
                    .atMost(ProgramHost.DEADLINE)
                    .pollInterval(ProgramLoad.PAUSE)
                    .failFast("the server has exited", () -> !server.isAlive())
                    .untilAsserted(request::send);
        } catch (RuntimeException e) {
            throw new AssertionError(e.getMessage() + "\n" + host.run("tail -n 20 " + host.log()), e);
        }
    }

    /** Fills the directory {@code lib} from this test's class path. */
    public static void linkJars(ProgramHost host, Predicate<Path> isNeeded) throws IOException {
        Path lib = Files.createDirectory(host.root().resolve("lib"));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path jar = Path.of(entry);
            if (isNeeded.test(jar)) {
                Files.createSymbolicLink(lib.resolve(jar.getFileName()), jar);
            }
        }
    }
}
