package io.craton.hsm.ops.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each request goes to a dispatcher of its own, as if to another node. */
class RepeatedChangesTest {
    private static final String WWW = "{\"type\":\"ec\",\"label\":\"www\"}";

    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void generatesAndRotatesAKeyOnce() {
        ApiResponse generated = send(AdminOperation.KEY_GENERATE, "one", WWW);
        assertThat(generated.status()).isEqualTo(200);
        assertThat(send(AdminOperation.KEY_GENERATE, "one", WWW))
                .usingRecursiveComparison()
                .ignoringFields("headers")
                .isEqualTo(generated);
        assertThat(send(AdminOperation.KEY_GENERATE, "one", WWW.replace("www", "other"))
                        .status())
                .isEqualTo(ProblemKind.KEY_REUSED.httpStatus());

        ApiResponse rotated = send(AdminOperation.KEY_ROTATE, "two", "{}");
        assertThat(rotated.status()).isEqualTo(200);
        assertThat(send(AdminOperation.KEY_ROTATE, "two", "{}"))
                .usingRecursiveComparison()
                .ignoringFields("headers")
                .isEqualTo(rotated);

        assertThat(keys.show("www").at("/key/versions").asInt()).isEqualTo(2);
    }

    @Test
    void aLateRepetitionDoesNotUndoWhatCameAfterIt() {
        String reason = "{\"reason\":\"test\"}";
        keys.generate("ec", "www");
        send(AdminOperation.KEY_SUSPEND, "one", reason);
        send(AdminOperation.KEY_ACTIVATE, "two", reason);
        send(AdminOperation.KEY_SUSPEND, "three", reason);

        assertThat(send(AdminOperation.KEY_ACTIVATE, "two", reason).status()).isEqualTo(200);

        assertThat(keys.show("www").at("/key/state").asText()).isEqualTo("suspended");
    }

    private ApiResponse send(AdminOperation operation, String id, String body) {
        Route<?, ?> route = keys.routes().stream()
                .filter(it -> it.operation() == operation)
                .findFirst()
                .orElseThrow();
        try (TokenCredential pin = Fixture.userPin("1234")) {
            return new Dispatcher(
                            (_, _) -> new CallerGate.Decision.Known(keys.caller.operator()),
                            new MemoryTrail().operators())
                    .serve(
                            route,
                            new ApiRequest(
                                    "192.0.2.1",
                                    List.of(),
                                    Optional.empty(),
                                    false,
                                    Optional.of("application/json"),
                                    Optional.of(IdempotencyKey.of(id, null)),
                                    Map.of("slot", "0", "key", "www"),
                                    Map.of(),
                                    body.getBytes(StandardCharsets.UTF_8),
                                    pin));
        }
    }
}
