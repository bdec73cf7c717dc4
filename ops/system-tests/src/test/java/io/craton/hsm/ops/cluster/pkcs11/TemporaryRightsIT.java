package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a temporary right outlasts on three real nodes, and what it does not. */
@Tag("cluster")
@Tag("full")
class TemporaryRightsIT {
    private final List<String> posted = new CopyOnWriteArrayList<>();

    @Test
    void aRightIsAnnouncedOutlastsARollingRestartAndEndsWithItsApplication(@TempDir Path root) throws IOException {
        HttpServer webhook = webhook();
        String setting = "\napprovals.webhook.url = \"http://127.0.0.1:"
                + webhook.getAddress().getPort() + "/\"\n";
        try (TestCluster cluster = TestCluster.up(3, home -> {
            for (String node : List.of("n1", "n2", "n3")) {
                Files.writeString(home.resolve(node).resolve("node.conf"), setting, StandardOpenOption.APPEND);
            }
        })) {
            AdminProgram admin = AdminProgram.demo(cluster, root);
            String pin = " --pin-file " + cluster.pinFile();
            cluster.craton("operator-certificate", "--roles", "approver,crypto-officer", "alice");
            admin.done("token create --label signing --so-pin-file " + cluster.pinFile() + pin);
            admin.done("key generate --token signing --type ec --label release");
            String credential = register(admin, root.resolve("first"));
            String request = ProgramsOnApprovalIT.request(
                    admin.done("access request --token signing --application ci --key release --uses 3 --reason test"));
            await().untilAsserted(
                            () -> assertThat(posted).singleElement().asString().contains(request));
            admin.done("approval approve " + request + AdminProgram.as(cluster, "alice"));

            for (String node : cluster.nodes()) {
                cluster.craton("down", node);
                cluster.craton("start", node);
                cluster.awaitService();
            }
            assertThat(sign(cluster, credential)).contains("\"signature\"");

            admin.doneWhenAvailable("application revoke ci --yes");
            admin.doneWhenAvailable("application delete ci --yes");
            assertThat(sign(cluster, register(admin, root.resolve("second"))))
                    .contains("waits for approval")
                    .doesNotContain(request);
        } finally {
            webhook.stop(0);
        }
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            posted.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    /** Returns the API token. */
    private static String register(AdminProgram admin, Path files) {
        admin.doneWhenAvailable(
                "application onboard ci --for native --token signing --key release --allow on-approval --out " + files);
        return admin.done("application credential create ci").strip();
    }

    private static String sign(TestCluster cluster, String credential) {
        return cluster.run(
                Map.of(),
                Duration.ofMinutes(1),
                "curl",
                "-sS",
                "--retry",
                "5",
                "--cacert",
                cluster.caFile().toString(),
                "-H",
                "Authorization: Bearer " + credential,
                "--json",
                "{\"message\": \"aGVsbG8=\"}",
                cluster.kmsUrl("n2") + "/kms/v1/tokens/signing/keys/release/sign");
    }
}
