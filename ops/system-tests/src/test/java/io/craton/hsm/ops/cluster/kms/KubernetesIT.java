package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guides for Kubernetes with a real API server, etcd and three nodes. It has its own cluster, because it
 * pauses a node, which the programs of {@link KmsClientsIT} would wait for.
 */
@Tag("own-cluster")
@Tag("full")
@SuppressWarnings("NullAway.Init")
class KubernetesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String PASSWORD = "correct horse";
    private static final String ISSUER = "https://kubernetes.default.svc.cluster.local";
    private static final String SOCKETS = "run/craton-kubernetes/";

    private final int port = FreePorts.take();
    private final String etcd = "http://127.0.0.1:" + FreePorts.take();

    @TempDir
    Path root;

    private TestCluster cluster;
    private ProgramHost host;
    private Guide guide;
    private Process apiServer;

    @BeforeEach
    void start() throws IOException {
        List<Path> programs = List.of(
                CondaProgram.KUBE_APISERVER.path(),
                CondaProgram.ETCDCTL.path(),
                CondaProgram.GRPCURL.path(),
                Repository.resolve("bin/craton-kubernetes"));
        Path kubectl = CondaProgram.KUBECTL.path();
        cluster = TestCluster.up(3);
        host = ProgramHost.empty(cluster, root, "kubernetes");
        for (Path program : programs) {
            host.install(program);
        }
        Files.writeString(root.resolve("bin/kubectl"), """
                #!/bin/sh
                exec %s --kubeconfig=/dev/null --cache-dir=cache --server=https://127.0.0.1:%d \\
                  --certificate-authority=certs/apiserver.crt --token=admin "$@"
                """.formatted(kubectl, port));
        host.run("chmod +x bin/kubectl; echo admin,admin,1,system:masters >users.csv");
        host.start(
                CondaProgram.ETCD.path().toString(),
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=http://127.0.0.1:" + FreePorts.take());
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        try (TestCluster _ = cluster) {
            if (apiServer != null) {
                apiServer.destroyForcibly();
            }
            if (host != null) {
                host.stop();
                System.out.println(Files.readString(host.log()));
            }
        }
    }

    @Test
    void keepsSecretsAndTokensThroughARotationAndTheLossOfANode() throws Exception {
        setUp();
        startApiServer(guide.with(
                "--service-account-signing-endpoint=" + root.resolve(SOCKETS + "signer.sock"),
                "--service-account-key-file=sa.key --service-account-signing-key-file=sa.key"));
        guide.follow(Guide.CHECK);
        host.run("kubectl create secret generic rewritten --from-literal a=b");
        assertThat(stored("example"))
                .containsPattern("(?s)k8s:enc:kms:v2:craton:.*v1-\\p{XDigit}{24}")
                .doesNotContain(PASSWORD);
        String oldToken = Files.readString(root.resolve("web.jwt")).strip();
        startApiServer(guide);
        assertAccepted(oldToken, host.run("kubectl create token web").strip());

        for (String command : guide.adminCommands("Rotate the keys")) {
            host.operate(command);
        }
        String newToken = host.run("kubectl create token web").strip();
        assertThat(newToken).as("its header").doesNotStartWith(oldToken.substring(0, oldToken.indexOf('.')));
        assertAccepted(newToken, oldToken);
        setUpTheProvider();
        assertMounts();
        assertThat(mount("other")).contains("Unauthenticated").doesNotContain("contents");
        eventually(() -> {
            host.run(
                    "kubectl get --raw /readyz; kubectl get secret rewritten -o json | kubectl replace --validate=false -f -");
            assertThat(stored("rewritten")).containsPattern("v2-\\p{XDigit}{24}");
        });

        String leader = cluster.leader();
        cluster.signal(leader, "STOP");
        try {
            long start = System.nanoTime();
            assertThat(grpc("kms.sock v2.KeyManagementService/Status", Map.of()))
                    .contains("\"ok\"", "v2-");
            System.out.println("Status with a silent leader: " + Duration.ofNanos(System.nanoTime() - start));
            assertAccepted(host.run("kubectl create token web").strip());
        } finally {
            cluster.signal(leader, "KILL");
        }
        startApiServer(guide);

        assertThat(stored("example")).containsPattern("v1-\\p{XDigit}{24}");
        assertThat(host.run("kubectl get secret example -o jsonpath={.data.password} | base64 -d"))
                .isEqualTo(PASSWORD);
        guide.follow("Rewrite the Secrets");
        assertThat(stored("example")).containsPattern("v2-\\p{XDigit}{24}");
        assertAccepted(oldToken, newToken);
        assertMounts();
        assertThat(host.log())
                .content()
                .contains("The key kubernetes-secrets is enabled.", "The key kubernetes-tokens is enabled.")
                .doesNotContain(
                        PASSWORD, Files.readString(root.resolve("api.token")).strip());
    }

    /** The package's user and services are left to KubernetesPackageIT. */
    private void setUp() throws IOException {
        String leader = cluster.leader();
        String nodes = Stream.concat(Stream.of(leader), cluster.nodes().stream())
                .distinct()
                .map(node -> "127.0.0.1:" + cluster.kmsPort(node))
                .collect(Collectors.joining(","));
        guide = Guide.read(host, "kubernetes.md")
                .with("hsm1:7110,hsm2:7110,hsm3:7110", nodes)
                .with("--out kubernetes", "--out " + root)
                .with("-g craton-kubernetes ", "")
                .with("unix://", "unix://" + root)
                .with(
                        "OTHER-FLAGS",
                        "--bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --cert-dir=certs --token-auth-file=users.csv --service-cluster-ip-range=10.0.0.0/24 --service-account-issuer="
                                + ISSUER + " --etcd-servers=" + etcd + " --secure-port=" + port);
        host.grants().register(guide);
        // As in a cluster that is already in use, the signing key starts as a file.
        host.run("openssl ecparam -genkey -name prime256v1 -noout -out sa.key");
        String token = " --token " + cluster.token();
        host.granted(guide.with("generate" + token + " --type ec", "import " + root.resolve("sa.key") + token))
                .follow(Guide.SET_UP);
        serve("kms-plugin", "kms.sock");
        serve("token-signer", "signer.sock");
    }

    private void setUpTheProvider() throws IOException {
        Path secret = Files.writeString(root.resolve("database.json"), "{\"password\": \"" + PASSWORD + "\"}");
        Guide provider = Guide.read(host, "kubernetes-csi.md")
                .with("jwks.json", root.resolve("jwks.json"))
                .with("database.json", secret);
        provider.follow("Save the public keys");
        host.grants().register(provider);
        host.granted(provider).follow("Describe the files");
        host.run("kubectl create serviceaccount other");
        serve("csi-provider", "csi.sock");
    }

    private void serve(String command, String socket) throws IOException {
        Process server = host.start(
                "bash",
                "-aec",
                ". etc/craton-kubernetes/settings.env; exec craton-kubernetes " + command + " --socket " + SOCKETS
                        + socket);
        await().atMost(PATIENCE)
                .failFast(() -> !server.isAlive())
                .until(() -> Files.exists(root.resolve(SOCKETS + socket)));
    }

    /** Kills the one that is running. */
    private void startApiServer(Guide page) throws IOException, InterruptedException {
        if (apiServer != null) {
            assertThat(apiServer.destroyForcibly().waitFor(PATIENCE)).isTrue();
        }
        apiServer = page.start("Start the API server");
        eventually(() -> host.run("kubectl get --raw /readyz; kubectl get namespace default"));
    }

    private void eventually(Runnable check) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .failFast("the API server has exited", () -> !apiServer.isAlive())
                .untilAsserted(check::run);
    }

    /** The printable characters of a Secret in etcd. */
    private String stored(String secret) {
        return host.run("etcdctl --endpoints=" + etcd + " get /registry/secrets/default/" + secret + " | tr -cd ' -~'");
    }

    private void assertAccepted(String... tokens) throws IOException {
        for (String token : tokens) {
            JSON.writeValue(root.resolve("review.json").toFile(), Map.of("spec", Map.of("token", token)));
            JsonNode status = JSON.readTree(
                            host.run("kubectl create --raw /apis/authentication.k8s.io/v1/tokenreviews -f review.json"))
                    .path("status");
            assertThat(status.path("authenticated").asBoolean())
                    .as("%s", status)
                    .isTrue();
            assertThat(status.at("/user/username").asText()).isEqualTo("system:serviceaccount:default:web");
        }
    }

    private void assertMounts() throws IOException {
        String volume = mount("web");
        assertThat(volume).startsWith("{");
        assertThat(JSON.readTree(volume).findValuesAsText("contents"))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8).strip())
                .containsExactly(
                        PASSWORD,
                        Files.readString(root.resolve("receipts.pem")).strip(),
                        host.run("openssl x509 -in receipts.pem -noout -pubkey").strip());
    }

    /** Sends what the driver would send for a pod with this service account. */
    private String mount(String account) throws IOException {
        String jwt =
                host.run("kubectl create token --audience craton " + account).strip();
        ObjectNode attributes = JSON.readTree(host.run("kubectl label --local -f class.yaml -o json a=b"))
                .withObject("/spec/parameters")
                .put("secretProviderClass", "web")
                .put("csi.storage.k8s.io/serviceAccount.tokens", "{\"craton\": {\"token\": \"" + jwt + "\"}}");
        return grpc(
                "csi.sock v1alpha1.CSIDriverProvider/Mount",
                Map.of("attributes", attributes.toString(), "secrets", "{}", "permission", "420"));
    }

    /** Returns the response or the error. */
    private String grpc(String socketAndMethod, Map<String, String> request) throws IOException {
        JSON.writeValue(root.resolve("request.json").toFile(), request);
        return host.run("grpcurl -plaintext -d @ -proto csi_provider.proto -proto kms_plugin.proto -import-path "
                + Repository.resolve("pkcs11-gateway/kubernetes/src/main/proto/craton/kubernetes") + " unix://$PWD/"
                + SOCKETS + socketAndMethod + " <request.json || true");
    }
}
