package io.craton.hsm.ops.setup.guided;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.audit.MemoryTrail;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.UnattendedResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last step of {@code setup}, against the real routes of an in-memory node. */
@Tag("full")
class FirstTokenTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RouteCaller.Caller OFFICER = new RouteCaller.Caller(
            new Operator(
                    new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED),
            "192.0.2.1");

    @Test
    void createsAnUnattendedTokenOnce(@TempDir Path pins) {
        try (Fixture node = new Fixture()) {
            RouteCaller routes = new RouteCaller(
                    Stream.concat(
                                    new SlotResource(node).routes().stream(),
                                    new UnattendedResource(node).routes().stream())
                            .toList(),
                    new MemoryTrail().operators());
            FirstToken first =
                    new FirstToken(pins, (operation, fields, _) -> Optional.of(call(routes, operation, fields)));

            assertThat(first.initialise("first")).isEmpty();
            JsonNode token = call(routes, AdminOperation.TOKEN_SHOW, Map.of()).path("token");
            assertThat(token.path("unattended").asBoolean()).isTrue();
            assertThat(first.userPinFile()).exists();

            assertThat(first.initialise("first")).isEmpty();
            assertThat(call(routes, AdminOperation.TOKEN_SHOW, Map.of()).at("/token/serial"))
                    .isEqualTo(token.required("serial"));
        }
    }

    private static JsonNode call(RouteCaller routes, AdminOperation operation, Map<String, ?> fields) {
        if (operation == AdminOperation.CLUSTER_SHOW) {
            return JSON.valueToTree(Map.of("level", 1));
        }
        String body = operation.method().hasBody() ? JSON.valueToTree(fields).toString() : "";
        return KeyFixture.done(
                routes.ask(OFFICER, operation, Map.of("slot", "0"), Map.of(), body.getBytes(StandardCharsets.UTF_8)));
    }
}
