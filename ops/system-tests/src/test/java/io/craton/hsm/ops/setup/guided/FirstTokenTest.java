package io.craton.hsm.ops.setup.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.RequestText;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.application.RegistryResource;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.UnattendedResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    void createsAnUnattendedTokenOnceAndAdmitsOnlyRoot(@TempDir Path pins, @TempDir Path folder)
            throws UnavailableException {
        try (Fixture node = new Fixture();
                AgreedCluster cluster = new AgreedCluster(folder, List.of(ApplicationService.KIND));
                ApplicationService applications = applicationsOf(cluster.node("n1"))) {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> applications.read().applications().isEmpty());
            node.applications = applications;
            JsonCaller routes = new JsonCaller(
                    Stream.of(
                                    new SlotResource(node).routes(),
                                    new UnattendedResource(node).routes(),
                                    new RegistryResource(node).routes())
                            .<Route<?, ?>>flatMap(List::stream)
                            .toList(),
                    new MemoryTrail().operators());
            FirstToken first = new FirstToken(pins, new FirstToken.Api() {
                @Override
                public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... path) {
                    return ApiJson.MAPPER.convertValue(
                            FirstTokenTest.call(routes, endpoint.operation(), RequestText.fields(request)),
                            endpoint.response());
                }
            });

            assertThat(first.initialise("first")).isEmpty();
            JsonNode token = call(routes, AdminOperation.TOKEN_SHOW, Map.of()).path("token");
            assertThat(token.path("unattended").asBoolean()).isTrue();
            assertThat(first.userPinFile()).exists();

            assertThat(first.initialise("first")).isEmpty();
            assertThat(call(routes, AdminOperation.TOKEN_SHOW, Map.of()).at("/token/serial"))
                    .isEqualTo(token.required("serial"));
            assertThat(applications.read().applications()).singleElement().satisfies(root -> {
                assertThat(root.interfaces()).containsExactly(ApplicationInterface.PKCS11);
                assertThat(root.credentials()).containsExactly(Credential.parse("user:root"));
                assertThat(root.policy().grants())
                        .containsExactly(Grant.parse("slot=0 keys=all allow=use,create,destroy"));
            });
        }
    }

    private static ApplicationService applicationsOf(AgreedCluster.Node node) {
        return new ApplicationService(
                node.system(),
                node.consensus(),
                node.states(),
                ClusterKey.of(new byte[ClusterKey.BYTES]),
                _ -> () -> {},
                _ -> {},
                Clock.systemUTC());
    }

    private static JsonNode call(JsonCaller routes, AdminOperation operation, Map<String, ?> fields) {
        if (operation == AdminOperation.CLUSTER_SHOW) {
            return JSON.valueToTree(Map.of("level", 1));
        }
        Map<String, Object> plain = new HashMap<>(fields);
        plain.replaceAll((_, value) -> value instanceof Pin pin ? pin.copy() : value);
        String body = operation.method().hasBody() ? JSON.valueToTree(plain).toString() : "";
        return KeyFixture.done(routes.ask(
                OFFICER,
                operation,
                Map.of("slot", "0", "name", "local-root"),
                Map.of(),
                body.getBytes(StandardCharsets.UTF_8)));
    }
}
