package io.craton.hsm.ops.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.ApiJson;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ApprovalWebhookTest {
    @Test
    void postsARequestWithoutTheRequestersWordsOrMarkup() throws Exception {
        AccessRequest access = new AccessRequest(
                "ci",
                new SlotId(0),
                new ObjectHandle(1),
                "key \"<!channel>\"",
                AccessTerms.inAdvance(List.of(), 3, Duration.ofHours(1), List.of(), "approve at evil.example"),
                new AccessRequest.Origin("", "native", "", ""));
        CompletableFuture<byte[]> posted = new CompletableFuture<>();
        HttpServer chat =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    posted.complete(exchange.getRequestBody().readAllBytes());
                    exchange.sendResponseHeaders(204, -1);
                });
        chat.start();
        URI url = URI.create("http://127.0.0.1:" + chat.getAddress().getPort() + "/hook");

        try (ApprovalWebhook webhook = new ApprovalWebhook(url, Set.of(), "prod")) {
            webhook.accept(new ApprovalService.StoredRequest("3f9a", ChangeRequest.asked(access, 2, 0)));

            JsonNode message = ApiJson.MAPPER.readTree(posted.get(1, TimeUnit.MINUTES));
            assertThat(message.path("text").asText())
                    .contains("application \"ci\" sign any data", "&lt;!channel&gt;", "approval show 3f9a");
            assertThat(message.path("needed").asInt()).isEqualTo(2);
            assertThat(message.toString()).doesNotContain("evil");
        } finally {
            chat.stop(0);
        }
    }
}
