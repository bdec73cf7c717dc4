package io.craton.hsm.ops.cluster.failover;

import static io.craton.hsm.ops.cluster.JmxClients.invoke;
import static io.craton.hsm.ops.cluster.JmxClients.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.admin.CommandLineIT;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Operators move leadership and drain nodes, by the API, the command line and JMX. */
@Tag("faults")
@Timeout(180)
@Tag("full")
class LeadershipByHandIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String GROUP = TestCluster.TOKEN_GROUP;

    private final TestCluster cluster = TestCluster.shared();

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @Test
    void byTheApi() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            String target = cluster.leader().equals("n2") ? "n3" : "n2";
            // Refused while the target lags behind, as happens on a busy machine.
            await().atMost(SOON)
                    .until(
                            () -> api.put("/api/v1/groups/g1/leader", "{\"node\":\"" + target + "\"}")
                                    .status(),
                            status -> status == 200);
            await().atMost(SOON).until(cluster::leader, target::equals);

            assertThat(api.put("/api/v1/nodes/" + target + "/drain", "{\"draining\":true}")
                            .status())
                    .isEqualTo(200);
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(api.get("/api/v1/nodes/" + target).at("/leads"))
                                    .isEmpty());
            try (ApiClient drained = ApiClient.anonymous(cluster.home(), target)) {
                assertThat(drained.get("/health/ready").status()).isEqualTo(503);
                cluster.awaitKmsHealth(target, 503);
                assertThat(drained.get("/health/live").status()).isEqualTo(200);
                await().atMost(SOON)
                        .until(() -> drained.get("/health/safe-to-stop").status() == 200);
            }
            await().atMost(SOON).until(() -> api.get("/health/safe-to-stop").status() == 503);
            assertThat(api.put("/api/v1/groups/g1/leader", "{\"node\":\"" + target + "\"}")
                            .status())
                    .isEqualTo(409);
            assertThat(api.put("/api/v1/nodes/" + target + "/drain", "{\"draining\":false}")
                            .status())
                    .isEqualTo(200);
            assertThat(api.put("/api/v1/nodes/n9/drain", "{\"draining\":true}").status())
                    .isEqualTo(404);
        }
    }

    @Test
    void byTheCommandsOfThePage(@TempDir Path directory) throws IOException {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        List<String> commands = CommandLineIT.documented().stream()
                .filter(CommandLineIT::movesLeadership)
                .toList();
        assertThat(commands).hasSizeGreaterThan(2);
        // A node that an earlier test has had deposed gets no votes for a few seconds.
        commands.forEach(admin::doneWhenAvailable);
    }

    @Test
    void byJmx() throws Exception {
        try (JMXConnector connector = new JmxClients(cluster.home()).connect("n1", "demo")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            ObjectName drained = name("type=Peer,id=n2");
            invoke(beans, "drain", "n2", true);
            await().atMost(SOON).until(() -> beans.getAttribute(drained, "Draining"), Boolean.TRUE::equals);
            // Its groups are handed over one after the other.
            await().atMost(SOON).until(() -> beans.getAttribute(drained, "Leads"), ""::equals);
            invoke(beans, "drain", "n2", false);
            await().atMost(SOON).until(() -> beans.getAttribute(drained, "Draining"), Boolean.FALSE::equals);

            assertThatThrownBy(() -> invoke(beans, JmxClients.TRANSFER, GROUP, "n9"))
                    .rootCause()
                    .hasMessageContaining("no such group or node");
            invoke(beans, JmxClients.TRANSFER, GROUP, "n3");
            await().atMost(SOON)
                    .until(() -> beans.getAttribute(name("type=Group,name=" + GROUP), "LeaderId"), "n3"::equals);
        }
        assertThat(cluster.log("n1"))
                .contains(
                        "certificate:demo: invoke craton:type=Cluster drain n2,true: done",
                        "certificate:demo: invoke craton:type=Cluster transferLeadership g1,n9: failed",
                        "certificate:demo: invoke craton:type=Cluster transferLeadership g1,n3: done");
    }
}
