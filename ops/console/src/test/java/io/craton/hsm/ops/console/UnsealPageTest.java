package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import io.javalin.Javalin;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnsealPageTest {
    @Test
    void namesTheNodesThatCanReceiveTheSecretWithoutASignIn() throws Exception {
        var recipients = new ClusterKeyApi.Recipients(
                "n1", "", List.of(new ClusterKeyApi.Recipient("n2", "hsm2.example", "")), List.of());
        RouteCaller api = new RouteCaller(
                List.of(Route.of(ClusterKeyApi.UNSEAL_RECIPIENTS, _ -> recipients)), new MemoryTrail().operators());
        PageWriter writer = new PageWriter(new FakeNode(), "test", Assets.load());
        Javalin server = Javalin.create(new UnsealPage(api, writer::standalone, () -> "waiting for a share")::addTo)
                .start("127.0.0.1", 0);
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI page = URI.create("http://127.0.0.1:" + server.port() + UnsealPage.PATH);

            assertThat(client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("This node is sealed", "<strong>n2</strong> at hsm2.example");
        } finally {
            server.stop();
        }
    }
}
