package io.craton.hsm.ops.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks every API route with every role against the permission table. The node behind the routes is unavailable. */
class RoutePermissionTest {
    /** The only routes that need no authentication. */
    private static final Set<String> OPEN = Set.of(
            "/health/live",
            "/health/ready",
            "/health/quorum",
            "/health/self-test",
            "/health/sealed",
            "/health/safe-to-stop",
            "/api/v1/openapi.json",
            "/api/v1/providers",
            "/api/v1/cluster/unseal",
            "/api/v1/sign-in",
            "/api/v1/sign-in/certificate",
            "/api/v1/sign-in/device",
            "/api/v1/sign-in/device/answer",
            "/api/v1/oidc/{provider}/back-channel-logout",
            "/api/v1/sign-in/code",
            "/api/v1/sign-in/enrolment",
            "/api/v1/sign-out");

    @TempDir
    Path directory;

    private List<Route<?, ?>> routes;
    private Decision caller = Decision.Anonymous.ANONYMOUS;

    @BeforeEach
    void declareRoutes() throws Exception {
        NodeAccess away = new FakeNode();
        routes = Api.routes(
                new NodeFiles(directory).load(), away, () -> new Route.Text("text/plain", "numbers"), "test");
    }

    @Test
    void onlyHealthAndTheDocumentAnswerWithoutACaller() {
        assertThat(routes.stream()
                        .filter(route -> route.access() instanceof Access.Open)
                        .map(Route::path)
                        .collect(Collectors.toSet()))
                .isEqualTo(OPEN);
        for (Route<?, ?> route : routes) {
            assertThat(serve(route).status() == 401).as(route.path()).isEqualTo(!OPEN.contains(route.path()));
        }
    }

    @Test
    void everyChangeThatAnswersWithAVerdictGivesItToTheAuditLog() {
        Set<String> verdicts = Set.of("ok", "passed", "works", "valid", "backends");

        assertThat(routes)
                .filteredOn(
                        route -> route.method().changes() && route.response().isRecord())
                .filteredOn(route -> Stream.of(route.response().getRecordComponents())
                        .anyMatch(it -> verdicts.contains(it.getName())))
                .hasSizeGreaterThanOrEqualTo(5)
                .allSatisfy(route -> assertThat(FailureReport.class).isAssignableFrom(route.response()));
    }

    @Test
    void everyRouteServesExactlyTheRolesOfItsPermission() {
        for (Route<?, ?> route : routes) {
            if (route.access() instanceof Access.Needs(var permission)) {
                for (Role role : Role.values()) {
                    caller = new Decision.Known(new Operator(
                            new OperatorId("certificate", role.label()), Set.of(role), SecondFactorUse.NOT_REQUIRED));
                    assertThat(serve(route).status() != 403)
                            .as("%s %s as %s", route.method(), route.path(), role)
                            .isEqualTo(PermissionTable.allows(Set.of(role), permission));
                }
            }
        }
    }

    /** Every change supports approval, unless delaying it protects nothing. */
    @Test
    void everyChangeSupportsApprovalExceptAFewHarmlessOnes() {
        Set<AdminOperation> harmless = Set.of(
                AdminOperation.APPROVAL_APPROVE,
                AdminOperation.APPROVAL_DENY,
                AdminOperation.BACKUP_CREATE,
                AdminOperation.OPERATOR_CERTIFICATE_RENEW,
                AdminOperation.KEY_IMPORT_CHECK,
                // Is itself a request for approval.
                AdminOperation.ACCESS_REQUEST,
                // Creates only what an approved migration.start has announced.
                AdminOperation.MIGRATION_BATCH,
                AdminOperation.PROVIDER_TEST,
                AdminOperation.PROVIDER_TEST_SETTINGS,
                AdminOperation.DIAGNOSTICS_COLLECT,
                AdminOperation.BACKUP_DOWNLOAD,
                AdminOperation.BACKUP_VERIFY,
                AdminOperation.AUDIT_VERIFY,
                AdminOperation.TOKEN_BACKUP_DOWNLOAD,
                AdminOperation.TOKEN_BACKUP_UPLOAD,
                AdminOperation.TOKEN_BACKUP_PROGRESS,
                AdminOperation.LOG_SET_LEVEL,
                AdminOperation.KEY_ATTEST,
                AdminOperation.KEY_USAGE_STATEMENT,
                AdminOperation.CEREMONY_CHECK,
                AdminOperation.CEREMONY_SIGN,
                AdminOperation.DEVICE_CHECK,
                AdminOperation.SELF_TEST_RUN);
        for (Route<?, ?> route : routes) {
            assertThat(route.operation().supportsApproval())
                    .as(route.operation().id())
                    .isEqualTo(route.method().changes()
                            && route.access() instanceof Access.Needs
                            && !harmless.contains(route.operation()));
            if (route.operation().supportsApproval()) {
                assertThat(route.describer())
                        .as("the description of " + route.operation().id())
                        .isNotNull();
                assertApproversCanBeShown(route.request());
            }
        }
    }

    private static void assertApproversCanBeShown(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            assertApproversCanBeShown(list.getActualTypeArguments()[0]);
        } else if (type instanceof Class<?> nested && nested.isRecord()) {
            Stream.of(nested.getRecordComponents()).forEach(field -> assertApproversCanBeShown(field.getGenericType()));
        } else if (!(type instanceof Class<?> constants && constants.isEnum())) {
            assertThat(type)
                    .as("a field that approvers can be shown")
                    .isIn(
                            String.class,
                            Integer.class,
                            int.class,
                            Long.class,
                            long.class,
                            Boolean.class,
                            boolean.class,
                            Pin.class);
        }
    }

    @Test
    void everyOperationHasExactlyOneRoute() {
        assertThat(routes.stream().map(Route::operation)).containsExactlyInAnyOrder(AdminOperation.values());
    }

    @Test
    void anOperationCarriesASecretExactlyIfItsRequestHasASecretField() {
        for (Route<?, ?> route : routes) {
            assertThat(route.operation().carriesSecret())
                    .as(route.operation().id())
                    .isEqualTo(Stream.of(route.request().getRecordComponents())
                            .anyMatch(field -> field.getType() == Pin.class));
        }
    }

    @Test
    void methodAndPathAreDeclaredOnce() {
        Set<String> seen = new HashSet<>();
        assertThat(routes)
                .allSatisfy(route -> assertThat(
                                seen.add(route.method() + route.path().replaceAll("\\{[a-z-]+}", "{}")))
                        .as(route.path())
                        .isTrue());
    }

    @Test
    void servesTheOpenApiDocument() throws Exception {
        Route<?, ?> document = routes.stream()
                .filter(route -> route.operation() == AdminOperation.API_DESCRIBE)
                .findFirst()
                .orElseThrow();

        assertThat(new ObjectMapper()
                        .readTree(serve(document).body())
                        .get("openapi")
                        .asText())
                .isEqualTo("3.1.0");
    }

    private ApiResponse serve(Route<?, ?> route) {
        return new Dispatcher((_, _) -> caller, new MemoryTrail().operators())
                .serve(
                        route,
                        new ApiRequest(
                                "192.0.2.1",
                                List.of(),
                                Optional.empty(),
                                false,
                                Optional.of("application/json"),
                                Optional.empty(),
                                route.operation().variables().stream()
                                        .collect(Collectors.toMap(name -> name, _ -> "1")),
                                Map.of(),
                                "{}".getBytes(UTF_8),
                                TokenCredential.WithoutPin.ROLE));
    }
}
