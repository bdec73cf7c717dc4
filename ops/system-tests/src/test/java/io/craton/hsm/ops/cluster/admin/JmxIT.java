package io.craton.hsm.ops.cluster.admin;

import static io.craton.hsm.ops.cluster.JmxClients.invoke;
import static io.craton.hsm.ops.cluster.JmxClients.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.Registry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Remote JMX clients: an operator's certificate at n1, a viewer's at n2, none at n3. Tests that need exclusive use of
 * the cluster are in {@link FiguresIT}, {@link LeadershipByHandIT} and {@link KilledNodeIT}.
 */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class JmxIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static JmxClients clients;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
        clients = new JmxClients(cluster.home());
        cluster.makeOperator("watcher", "viewers");
    }

    private static String shell(String command) {
        return cluster.run(Map.of(), DEADLINE, "bash", "-c", "cd " + directory + " && " + command);
    }

    @Test
    void aViewerReadsAndChangesNothingAndReachesNothingElse() throws Exception {
        try (JMXConnector connector = clients.connect("n2", "watcher")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            // Leadership moves to the preferred nodes soon after start-up.
            Awaitility.await()
                    .atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(beans.getAttribute(name("type=Cluster"), "FailureToleranceText"))
                            .isEqualTo("one more node may fail"));
            assertThat(beans.getAttribute(name("type=SelfTest,name=jdk"), "Failed"))
                    .isEqualTo(0);
            assertThatThrownBy(() -> invoke(beans, "drain", "n3", true))
                    .isInstanceOf(SecurityException.class)
                    .hasMessageContaining("Permission denied: requires");
            assertThatThrownBy(() -> invoke(beans, JmxClients.TRANSFER, TestCluster.TOKEN_GROUP, "n1"))
                    .isInstanceOf(SecurityException.class);
            refusesWhatIsDangerous(beans);
        }
        refusesAnotherBinding();
        assertThat(cluster.log("n2"))
                .contains("certificate:watcher refused: invoke craton:type=Cluster drain n3,true")
                .doesNotContain("getAttribute craton:type=Cluster");
    }

    private static void refusesWhatIsDangerous(MBeanServerConnection beans) throws Exception {
        Path dump = cluster.home().resolve("heap.hprof");
        assertThatThrownBy(() -> beans.invoke(
                        new ObjectName("com.sun.management:type=HotSpotDiagnostic"),
                        "dumpHeap",
                        new Object[] {dump.toString(), true},
                        new String[] {"java.lang.String", "boolean"}))
                .isInstanceOf(SecurityException.class);
        assertThat(dump).doesNotExist();
        assertThatThrownBy(() ->
                        beans.invoke(new ObjectName("pekko:type=Cluster"), "down", new Object[] {"n1"}, new String[] {
                            "java.lang.String"
                        }))
                .isInstanceOf(SecurityException.class);
        assertThat(beans.queryNames(null, null))
                .allSatisfy(name -> assertThat(name.getDomain()).isIn("craton", "java.lang", "java.nio"));
    }

    private static void refusesAnotherBinding() throws Exception {
        Registry registry = clients.registry(clients.port("n2"));
        assertThat(registry.list()).containsExactly("jmxrmi");
        assertThatThrownBy(() -> registry.unbind("jmxrmi")).isInstanceOf(IOException.class);
        assertThat(registry.list()).containsExactly("jmxrmi");
    }

    @Test
    void aNameAndAPasswordDoWithoutACertificate() throws Exception {
        String password = cluster.breakGlassPassword();
        assertThatThrownBy(() -> clients.connect("n3", null))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("not signed in");
        assertThatThrownBy(() -> clients.connect("n3", null, "local/nobody", "wrong"))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("Sign-in failed");
        assertThatThrownBy(() -> clients.connect("n3", null, "local/break-glass", "x".repeat(200_000)))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> clients.connect("n3", null, "a/b", "c", "d", "e"))
                .isInstanceOf(IOException.class);
        try (JMXConnector connector = clients.connect("n3", null, "local/break-glass", password)) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            assertThat(beans.getAttribute(name("type=Cluster"), "Voters")).isEqualTo(3);
            Awaitility.await().atMost(DEADLINE).until(() -> beans.isRegistered(name("type=Auth,provider=local")));
            long accepted = (Long) beans.getAttribute(name("type=Auth,provider=local"), "Accepted");
            clients.connect("n3", null, "local/break-glass", password).close();
            assertThat(beans.getAttribute(name("type=Auth,provider=local"), "Accepted"))
                    .isEqualTo(accepted + 1);
            assertThatThrownBy(
                            () -> beans.getAttribute(new ObjectName("java.util.logging:type=Logging"), "LoggerNames"))
                    .isInstanceOf(SecurityException.class);
        }
        assertThat(cluster.log("n3"))
                .contains("the break-glass account signed in")
                .doesNotContain(password);
    }

    @Test
    void nothingAttachesToANode() {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String said = shell("timeout 30 " + jcmd + " " + cluster.pid("n1") + " VM.version 2>&1; echo exit $?");
        assertThat(said).doesNotContain("exit 0").doesNotContain("JDK 25");
        assertThat(cluster.nodes()).hasSize(3);
    }

    @Test
    void theCommandsOfThePagesWork() throws Exception {
        List<String> blocks = Pattern.compile("(?s)```\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/reference/jmx.md")))
                .results()
                .map(block -> block.group(1).replace("\\\n", " "))
                .filter(block -> block.startsWith("openssl"))
                .toList();
        assertThat(blocks).hasSize(1);
        Path java = Path.of(System.getProperty("java.home"), "bin");
        String commands = blocks.getFirst()
                .replaceAll("operator\\.(pem|key)", cluster.home() + "/operators/demo.$1")
                .replace("ca.pem", cluster.home() + "/ca/ca.pem")
                .replace("openssl pkcs12", "openssl pkcs12 -passout pass:changeit")
                .replace("keytool", java + "/keytool -storepass changeit")
                .replace("Password=...", "Password=changeit")
                .replace(
                        "jconsole ",
                        java + "/java -cp " + Path.of("target/test-classes").toAbsolutePath() + " ")
                .replace("-J-D", "-D")
                .replace(" service:", " " + JmxProbe.class.getName() + " service:")
                .replace("7203", String.valueOf(clients.port("n1")));
        assertThat(shell("set -e\n" + commands)).contains("voters 3");

        String page = Files.readString(Repository.resolve("docs/reference/metrics.md"));
        Matcher scrape = Pattern.compile("(?m)^eval .*\\ncurl .*$").matcher(page);
        assertThat(scrape.find()).isTrue();
        assertThat(shell("export CRATON_HOME=" + cluster.home() + "\n" + DocumentedPage.ENVIRONMENT + scrape.group()))
                .contains("craton_cluster_voters 3");
    }

    @Test
    void refusesTheCertificateOfANode() {
        String result = shell("cd " + cluster.home() + " && openssl s_client -connect 127.0.0.1:" + clients.port("n2")
                + " -CAfile ca/ca.pem -cert n1/node.pem -key n1/node.key -tls1_3 -ign_eof </dev/null 2>&1"
                + " | tail -n 200; true");
        assertThat(result).contains("alert");
    }
}
