package io.craton.hsm.ops.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.route.Route;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LongBodyTest {
    @Test
    void readsALongBodyOnlyFromAnOperatorWhoUploadsABackup(@TempDir Path directory) throws Exception {
        RenewableTls tls =
                TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("n1"));
        Operator officer = new Operator(
                new OperatorId("certificate", "sofia"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED);
        try (ApiListener listener = ApiListener.start(
                        "test",
                        new ListenerSettings("127.0.0.1", 0, tls),
                        (_, token) -> token.isPresent()
                                ? new CallerGate.Decision.Known(officer)
                                : CallerGate.Decision.Anonymous.ANONYMOUS,
                        new MemoryTrail().operators(),
                        List.of(Route.of(
                                new Endpoint<>(AdminOperation.TOKEN_BACKUP_UPLOAD, Empty.class, Empty.class),
                                _ -> new Empty())));
                HttpClient client =
                        HttpClient.newBuilder().sslContext(tls.context()).build()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create("https://127.0.0.1:" + listener.port() + "/api/v1/token-backups/0"))
                    .header("Content-Type", "application/json");

            assertThat(status(client, request, 2)).isEqualTo(401);
            request.header("Authorization", "Bearer test");
            assertThat(status(client, request, TokenBackupApi.MAX_UPLOAD_BYTES)).isEqualTo(200);
            assertThat(status(client, request, TokenBackupApi.MAX_UPLOAD_BYTES + 1))
                    .isEqualTo(413);
        }
    }

    private static int status(HttpClient client, HttpRequest.Builder request, int bytes) throws Exception {
        request.PUT(HttpRequest.BodyPublishers.ofString("{}" + " ".repeat(bytes - 2)));
        return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
