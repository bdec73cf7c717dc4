package io.craton.hsm.ops.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInService;
import io.craton.hsm.ops.route.FakeNode;
import io.javalin.Javalin;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every HTTP route of a node in two ways: cross-site from the browser of an operator with all roles, and without
 * credentials.
 */
@Timeout(120)
@Tag("full")
class ForeignRequestsTest {
    private static final String ELSEWHERE = "https://elsewhere.example";
    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";

    @TempDir
    Path directory;

    private final MemoryTrail trail = new MemoryTrail();
    private OperatorSignInService service;
    private String cookie;
    private AdminEndpoint endpoint;
    private RenewableTls browser;

    /** Each client has its own address, so that none reaches the per-source limit. */
    private int clients = 1;

    private record Asked(HandlerType method, String path) {}

    @BeforeEach
    void startEveryInterface() throws Exception {
        TlsFiles node = TestAuthority.create(directory, "nodes").issue("n1");
        TestAuthority operators = TestAuthority.create(directory, "operators");
        TlsFiles olga = operators.issue("olga");
        operators.revoke();
        browser = TestAuthority.foreign(
                new TlsFiles(requireNonNull(node.authorities()), olga.certificate(), olga.privateKey()));
        service = TestSignInService.of(
                new InMemoryOperatorState(), TestSignInService.certificates(SecondFactorPolicy.NONE));
        SignIn signedIn = service.signIn(
                new ClientCertificate(PemFiles.certificates(olga.certificate())), new SourceAddress("127.0.0.1"));
        cookie = "__Host-craton-console=" + ((SignIn.Accepted) signedIn).token().text();
        String roles = Stream.of(Role.values()).map(Role::label).collect(Collectors.joining(", "));
        NodeConfiguration configuration = new NodeFiles(directory.resolve(""))
                .with("admin.port", port())
                .with("admin.console.port", port())
                .with("admin.health.port", port())
                .with("admin.operators.authorities", "operators.pem")
                .with("admin.operators.revocation-lists", "[operators.crl]")
                .with("admin.operators.roles", "[{group = \"subject=CN=olga\", roles = [" + roles + "]}]")
                .load();
        endpoint = AdminEndpoint.start(
                configuration,
                TestAuthority.foreign(new TlsFiles(operators.certificate(), node.certificate(), node.privateKey())),
                new FakeNode(
                                service,
                                new ApprovalService(new InMemoryApprovalState(), trail.operators(), Clock.systemUTC()))
                        .with(new OperatorSettingsService(
                                configuration, ClusterKey.of(new byte[ClusterKey.BYTES]), trail.operators())),
                trail.operators());
    }

    @AfterEach
    void stop() {
        endpoint.close();
        service.close();
    }

    private static String port() {
        return Integer.toString(FreePorts.take());
    }

    @Test
    void theApiChangesNothingForPagesOfOtherSites() throws Exception {
        Javalin api = javalin("listener.server.server");
        List<Asked> changes = changes(api);
        assertThat(changes).hasSizeGreaterThan(30);
        for (Asked change : changes) {
            try (HttpClient client = client(browser.context())) {
                String type = change.path().endsWith("back-channel-logout") ? FORM : JSON;
                for (List<String> header : List.of(
                        List.of("Origin", ELSEWHERE),
                        List.of("Origin", "null"),
                        List.of("Sec-Fetch-Site", "same-site"))) {
                    HttpResponse<String> foreign = client.send(
                            request(api, change, type)
                                    .header(header.getFirst(), header.getLast())
                                    .build(),
                            BodyHandlers.ofString());
                    assertThat(foreign.body()).as("%s %s", change, header).contains("cross-origin");
                    assertThat(foreign.statusCode()).isEqualTo(403);
                }
                // Requests that a browser sends without a CORS preflight. It never does that with DELETE.
                if (change.method().equals(HandlerType.DELETE)) {
                    continue;
                }
                HttpResponse<String> simple =
                        client.send(request(api, change, "text/plain").build(), BodyHandlers.ofString());
                assertThat(simple.statusCode()).as("%s", change).isEqualTo(415);
                HttpResponse<String> bare =
                        client.send(request(api, change, null).build(), BodyHandlers.ofString());
                assertThat(bare.statusCode()).as("%s", change).isEqualTo(415);
            }
        }
        assertThat(trail.entries).isEmpty();
    }

    @Test
    void theApiAnswersOnlyOpenRoutesWithoutACaller() throws Exception {
        Javalin api = javalin("listener.server.server");
        Set<String> open = openRoutes(api);
        try (HttpClient client = client(anonymous())) {
            for (Asked route : routes(api)) {
                if (!open.contains(route.method().name() + route.path())) {
                    HttpResponse<String> answer =
                            client.send(request(api, route, JSON).build(), BodyHandlers.ofString());
                    assertThat(answer.statusCode())
                            .as("%s: %s", route, answer.body())
                            .isEqualTo(401);
                }
            }
        }
    }

    @Test
    void theListenerOfHealthChecksAnswersThemAndNothingElse() throws Exception {
        Javalin health = javalin("health.value.server.server");
        assertThat(routes(health)).hasSize(6).allSatisfy(route -> {
            assertThat(route.method()).isEqualTo(HandlerType.GET);
            assertThat(route.path()).startsWith("/health/");
        });
        try (HttpClient client = client(anonymous())) {
            Asked live = new Asked(HandlerType.GET, "/health/live");
            assertThat(client.send(request(health, live, null).build(), BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void theConsoleTakesNoFormOfAnotherSiteAndShowsNothingWithoutASignIn() throws Exception {
        Javalin console = javalin("console.value.server.server");
        assertThat(changes(console)).hasSizeGreaterThan(10);
        try (HttpClient client = client(browser.context())) {
            for (Asked change : changes(console)) {
                HttpResponse<String> answer = client.send(
                        request(console, change, FORM)
                                .header("Origin", ELSEWHERE)
                                .header("Cookie", cookie)
                                .build(),
                        BodyHandlers.ofString());
                assertThat(answer.body()).as("%s", change).containsAnyOf("Nothing was changed", "Sign-in failed");
            }
        }
        try (HttpClient client = client(anonymous())) {
            for (Asked route : routes(console)) {
                if (Stream.of("/sign-in", "/unseal", "/assets", "/help/").noneMatch(route.path()::startsWith)) {
                    HttpResponse<String> answer =
                            client.send(request(console, route, FORM).build(), BodyHandlers.ofString());
                    assertThat(answer.statusCode()).as("%s", route).isIn(303, 401);
                }
            }
        }
        assertThat(trail.entries).isEmpty();
    }

    @Test
    void browsersMayNotFrameCacheOrAddScriptsToAnAnswer() throws Exception {
        try (HttpClient client = client(anonymous())) {
            for (HttpRequest.Builder request : List.of(
                    request(javalin("console.value.server.server"), new Asked(HandlerType.GET, "/sign-in"), null),
                    request(javalin("listener.server.server"), new Asked(HandlerType.GET, "/api/v1/cluster"), null))) {
                HttpHeaders headers =
                        client.send(request.build(), BodyHandlers.discarding()).headers();

                assertThat(headers.firstValue("Cache-Control")).contains("no-store");
                assertThat(headers.firstValue("Content-Security-Policy").orElseThrow())
                        .contains("default-src 'none'", "frame-ancestors 'none'")
                        .doesNotContain("unsafe-", "*", ":");
            }
        }
    }

    @Test
    void metricsNeedASignInByDefault() throws Exception {
        HttpRequest scrape = request(javalin("listener.server.server"), new Asked(HandlerType.GET, "/metrics"), null)
                .build();
        try (HttpClient stranger = client(anonymous());
                HttpClient operator = client(browser.context())) {
            assertThat(stranger.send(scrape, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(401);
            assertThat(operator.send(scrape, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
    }

    private <T> T part(String path, Class<T> part) {
        return assertThat(endpoint).extracting(path, type(part)).actual();
    }

    private Javalin javalin(String path) {
        return part(path, Javalin.class);
    }

    private static List<Asked> routes(Javalin server) {
        return server.unsafe.internalRouter.allHttpHandlers().stream()
                .map(handler -> new Asked(handler.endpoint.method, handler.endpoint.path))
                .toList();
    }

    private static List<Asked> changes(Javalin server) {
        return routes(server).stream()
                .filter(route -> !route.method().equals(HandlerType.GET))
                .toList();
    }

    private Set<String> openRoutes(Javalin api) throws Exception {
        Asked document = new Asked(HandlerType.GET, "/api/v1/openapi.json");
        try (HttpClient client = client(anonymous())) {
            JsonNode paths = new ObjectMapper()
                    .readTree(client.send(request(api, document, JSON).build(), BodyHandlers.ofString())
                            .body())
                    .get("paths");
            Set<String> open = new HashSet<>();
            paths.properties()
                    .forEach(path -> path.getValue().properties().forEach(operation -> {
                        if (operation.getValue().has("security")
                                && operation.getValue().get("security").isEmpty()) {
                            open.add(operation.getKey().toUpperCase(Locale.ROOT) + path.getKey());
                        }
                    }));
            return open;
        }
    }

    private static HttpRequest.Builder request(Javalin server, Asked asked, @Nullable String contentType) {
        URI address =
                URI.create("https://127.0.0.1:" + server.port() + asked.path().replaceAll("\\{[a-z-]+}", "1"));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address).method(asked.method().name(), BodyPublishers.noBody());
        return contentType == null ? request : request.header("Content-Type", contentType);
    }

    private HttpClient client(SSLContext tls) throws IOException {
        clients++;
        return HttpClient.newBuilder()
                .sslContext(tls)
                .localAddress(InetAddress.getByName("127.0.0." + clients))
                .build();
    }

    private SSLContext anonymous() throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[] {browser.trustManager()}, null);
        return context;
    }
}
