package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.SupportBundle;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of credential on the KMS listeners of three nodes, its revocation, and the commands of its page. */
@Tag("own-cluster")
@Tag("full")
class CredentialsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BOUND = Duration.ofSeconds(1);
    private static final String KUBERNETES = "https://kubernetes.default.svc.cluster.local";

    private static TestCluster cluster;
    private static TestAuthority authority;
    private static AdminProgram admin;
    private static HttpClient anonymous;

    @TempDir
    private Path directory;

    /** @param token empty to present only the certificate of {@code http} */
    private record Client(HttpClient http, String token) {
        static Client withToken(String token) {
            return new Client(anonymous, token);
        }

        static Client withCertificate(Path folder) {
            return new Client(
                    ApiClient.presenting(cluster.home(), folder.resolve("client"))
                            .build(),
                    "");
        }

        HttpResponse<String> send(String node, String path, @Nullable String body)
                throws IOException, InterruptedException {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.kmsUrl(node) + path))
                    .timeout(PATIENCE);
            if (body != null) {
                request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
            }
            if (!token.isEmpty()) {
                request.header("Authorization", "Bearer " + token);
            }
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }

        int listKeys(String node) throws IOException, InterruptedException {
            return send(node, "/kms/v1/tokens/" + cluster.token() + "/keys", null)
                    .statusCode();
        }

        /** Needs nothing but the credential, so no lease of a token hides a node's outdated registry. */
        int lookUpSelf(String node) throws IOException, InterruptedException {
            return send(node, "/v1/auth/token/lookup-self", null).statusCode();
        }

        Client signIn(String node) throws IOException {
            String body = token.isEmpty() ? "{}" : "{\"jwt\":\"" + token + "\"}";
            HttpResponse<String> reply = await().atMost(PATIENCE)
                    .until(
                            () -> new Client(http, "").send(node, "/v1/auth/any/login", body),
                            it -> it.statusCode() != 503);
            assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
            return withToken(new ObjectMapper()
                    .readTree(reply.body())
                    .at("/auth/client_token")
                    .asText());
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        authority = TestAuthority.create(folder, "company");
        String settings = "gateway.tls { authorities = \"%s\", revocation-lists = [ \"%s\" ] }\n"
                .formatted(authority.certificate(), authority.revoke());
        cluster = TestCluster.up(3, home -> {
            for (String node : List.of("n1", "n2", "n3")) {
                Files.writeString(home.resolve(node).resolve("node.conf"), settings, StandardOpenOption.APPEND);
            }
        });
        admin = AdminProgram.demo(cluster, folder);
        anonymous = ApiClient.builder(cluster.home(), null).build();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theDocumentedApiTokensAndJwtsWorkOnEveryNodeUntilTheyAreRevoked() throws IOException, JOSEException {
        ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        Files.writeString(directory.resolve("jwks.json"), new JWKSet(key).toString());
        runDocumentedCommands();
        admin.done("application set shop --for vault,native");
        Client next = Client.withToken(Files.readString(directory.resolve("shop-next.token")));
        Client nextSignIn = next.signIn("n1");
        Client pod = Client.withToken(jwt(key, "system:serviceaccount:shop:web"));
        Client podSignIn = pod.signIn("n2");

        assertOnAllNodes(200, next, nextSignIn, pod, podSignIn);
        assertOnAllNodes(
                401,
                Client.withToken(Files.readString(directory.resolve("shop/api.token"))),
                Client.withToken(jwt(key, "system:serviceaccount:shop:other")));
        assertThat(Files.getPosixFilePermissions(directory.resolve("shop/api.token")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        revoke("application jwt-issuer remove k8s --yes");
        assertOnAllNodes(401, pod, podSignIn);
        assertOnAllNodes(200, next, nextSignIn);

        revoke("application credential revoke shop " + idOf(next.token()));
        assertOnAllNodes(401, next, nextSignIn);
        await().atMost(PATIENCE)
                .until(() -> admin.run("audit search --operation AuthenticateApplication -o json")
                        .out()
                        .contains("no application matches the JWT of system:serviceaccount:shop:other"));
        await().atMost(PATIENCE)
                .until(() -> admin.done("audit search --operation AuthenticateApplication -o json")
                        .contains("token:" + idOf(next.token())));
        assertNotInAnyLog(next.token().substring(next.token().lastIndexOf('_') + 1));
    }

    @Test
    void anAccessKeyWorksOnEveryNodeUntilItIsRevokedAndItsSecretIsShownOnce() {
        KmsApplication.create(cluster, "cloud", "use");
        List<AccessKey> keys;
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            String path = "/api/v1/applications/cloud/access-keys";
            keys = Stream.of("first", "second")
                    .map(id -> AccessKey.of(
                            api.post(path, "{}", "Idempotency-Key", id).at("")))
                    .toList();
            assertThat(api.post(path, "{}", "Idempotency-Key", "first").status())
                    .as("no secret is kept for a repetition")
                    .isEqualTo(409);
        }
        AccessKey key = keys.getFirst();
        assertThat(keys).doesNotHaveDuplicates();
        assertThat(admin.run("application credential create --access-key cloud").err())
                .contains("2 valid access keys");
        assertThat(cluster.nodes()).allMatch(node -> key.isAcceptedBy(cluster.home(), node));
        assertThat(new AccessKey(key.id(), keys.getLast().secret()).isAcceptedBy(cluster.home(), "n1"))
                .isFalse();

        for (String command : List.of(
                "application show cloud",
                "application credential list",
                "audit search --operation access-key.create")) {
            assertThat(admin.json(command).toString()).contains(key.id()).doesNotContain(key.secret());
        }
        byte[] secret = key.secret().getBytes(StandardCharsets.US_ASCII);
        assertThat(SupportBundle.collect(admin, directory.resolve("bundle.zip"), "")
                        .filesWith(secret))
                .isEmpty();
        assertThat(RawFiles.with(secret, cluster.home().resolve("n1/data"))).isEmpty();
        assertThat(cluster.nodes()).noneMatch(node -> cluster.log(node).contains(key.secret()));

        revoke("application credential revoke cloud " + key.id());
        assertThat(cluster.nodes())
                .noneMatch(node -> key.isAcceptedBy(cluster.home(), node))
                .allMatch(node -> keys.getLast().isAcceptedBy(cluster.home(), node));
    }

    @Test
    void theShownSettingsNameEveryNodeAndTheGrantedToken() {
        KmsApplication.create(cluster, "shown", "use");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(admin.done("application show shown"))
                        .contains(cluster.nodes().stream().map(cluster::kmsUrl).toList())
                        .contains("mount=" + cluster.token(), "AWS KMS (needs an access key):", "\nVault:"));
    }

    @Test
    void certificatesWorkOnOpenConnectionsUntilTheyAreRevoked() throws IOException {
        TlsFiles files = authority.issue("till");
        Files.copy(files.certificate(), directory.resolve("client.pem"));
        Files.copy(files.privateKey(), directory.resolve("client.key"));
        KmsApplication.create(cluster, "till", "use");
        admin.done("application set till --add-credential cn:till");
        admin.done("application certificate till --out " + directory.resolve("next"));
        Client issued = Client.withCertificate(directory);
        Client enrolled = Client.withCertificate(directory.resolve("next"));
        Client issuedSignIn = issued.signIn("n1");
        Client enrolledSignIn = enrolled.signIn("n3");
        assertOnAllNodes(200, issued, issuedSignIn, enrolled, enrolledSignIn);

        authority.revoke(files.certificate());
        for (String node : cluster.nodes()) {
            await().atMost(PATIENCE).until(() -> issuedSignIn.listKeys(node) == 401);
        }
        assertOnAllNodes(200, enrolled, enrolledSignIn);

        revoke("application revoke till --yes");
        assertOnAllNodes(401, enrolled, enrolledSignIn);
    }

    @Test
    void aNodeThatIsCutOffOrWasPausedFailsClosed() throws IOException, InterruptedException {
        Client client =
                Client.withToken(KmsApplication.create(cluster, "robot", "use").apiToken());
        assertOnAllNodes(200, client);

        List<String> others = List.of("n1", "n2");
        try {
            others.forEach(node -> cluster.signal(node, "STOP"));
            pass(System.nanoTime());
            assertThat(client.lookUpSelf("n3")).isEqualTo(503);
        } finally {
            others.forEach(node -> cluster.signal(node, "CONT"));
        }
        cluster.awaitService();
        assertOnAllNodes(200, client);

        cluster.signal("n3", "STOP");
        try {
            admin.doneWhenAvailable("application revoke robot --yes");
        } finally {
            cluster.signal("n3", "CONT");
        }
        assertThat(client.lookUpSelf("n3")).isIn(403, 503);
        cluster.awaitService();
        assertOnAllNodes(401, client);
    }

    private void runDocumentedCommands() throws IOException {
        List<String> commands = Files.readAllLines(Repository.resolve("docs/operate/applications.md")).stream()
                .filter(line -> line.startsWith("craton-admin "))
                // ApplicationFaultsIT runs the other commands.
                .filter(line -> line.matches(".*(shop|jwt|credential list).*"))
                .toList();
        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            String local = command.replace("craton-admin ", "")
                    .replace("payments", cluster.token())
                    .replaceAll("--(out|jwks-file) ", "$0" + directory + "/");
            admin.done(
                    local.endsWith(" ID")
                            ? local.replace(" ID", " " + idOf(Files.readString(directory.resolve("shop/api.token"))))
                            : local);
        }
    }

    private static String idOf(String apiToken) {
        return apiToken.split("_", -1)[2];
    }

    private static String jwt(ECKey key, String subject) throws JOSEException {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader(JWSAlgorithm.ES256),
                new JWTClaimsSet.Builder()
                        .issuer(KUBERNETES)
                        .audience("craton")
                        .subject(subject)
                        .claim("exp", Instant.now().plusSeconds(3_600).getEpochSecond())
                        .build());
        jwt.sign(new ECDSASigner(key));
        return jwt.serialize();
    }

    private static void revoke(String command) {
        admin.done(command);
        pass(System.nanoTime());
    }

    /** Returns when the time that a revocation may take has passed. */
    private static void pass(long sinceNanos) {
        await().atMost(PATIENCE).until(() -> System.nanoTime() - sinceNanos > BOUND.toNanos());
    }

    /** Only 503, which a busy machine causes, is repeated. */
    private static void assertOnAllNodes(int status, Client... clients) {
        for (String node : cluster.nodes()) {
            for (int i = 0; i < clients.length; i++) {
                Client client = clients[i];
                assertThat(await().atMost(PATIENCE)
                                .pollDelay(Duration.ZERO)
                                .until(() -> client.listKeys(node), it -> it != 503))
                        .as("client %d on %s", i, node)
                        .isEqualTo(status);
            }
        }
    }

    private static void assertNotInAnyLog(String secret) throws IOException {
        for (String node : cluster.nodes()) {
            assertThat(cluster.log(node)).doesNotContain(secret);
            Path audit = cluster.home().resolve(node + "/data/audit");
            assertThat(audit).isDirectoryContaining(Files::isRegularFile);
            assertThat(RawFiles.with(secret.getBytes(StandardCharsets.ISO_8859_1), audit))
                    .isEmpty();
        }
    }
}
