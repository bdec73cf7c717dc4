package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container image, run as the chart and the installation guide say. */
@Tag("long")
@Tag("own-cluster")
@SuppressWarnings("NullAway.Init") // set before all tests
class ImageIT {
    private static final String POD_HOST = "hsm-0.hsm-nodes.hsm.svc.cluster.local";
    private static final String ADMIN_HOST = "hsm-admin.hsm.svc";
    private static final String NODE_NETWORK = "--network=container:node";
    private static final String PIN = "image-test-pin";

    @TempDir
    static Path scratch;

    private static Containers containers;

    @BeforeAll
    static void loadImage() {
        RootFileSystem.assumeAvailable();
        Packages.assumePrograms("podman", "runc", "curl", "pkcs11-tool");
        containers = new Containers(scratch.resolve("c"), Packages.file(".tar", "image"));
    }

    @AfterAll
    static void removeContainers() {
        if (containers != null) {
            containers.close();
        }
    }

    @Test
    void hasNoShellAndDoesNotRunAsRoot() {
        String root = containers
                .podman("image", "mount", containers.image())
                .succeeds()
                .out()
                .strip();
        Result programs =
                Result.of("find", root, "-type", "f", "-perm", "/111", "!", "-name", "*.so*", "-printf", "%P\\n");

        assertThat(programs.succeeds().out().lines())
                .filteredOn(path -> !path.startsWith("usr/lib/craton-hsm/runtime/"))
                .containsExactly("usr/bin/craton-hsm");
        assertThat(containers
                        .podman("inspect", "--format", "{{.Config.User}}", containers.image())
                        .out())
                .isEqualToIgnoringNewLines("65532:65532");
    }

    @Test
    void runsTheCsiProvider() throws IOException {
        Path shared = Files.createDirectory(scratch.resolve("providers"));
        TestAuthority.create(shared, "ca");

        containers
                .run(
                        List.of(
                                "--detach",
                                "--user=0",
                                "--entrypoint=craton-kubernetes",
                                "--volume=" + shared + ":/tmp"),
                        words("csi-provider --endpoint=127.0.0.1:7110 --ca=/tmp/ca.pem --socket=/tmp/craton.sock"))
                .succeeds();

        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(shared.resolve("craton.sock")));
    }

    @Test
    void runsDevelopmentModeWithAHealthCheck() throws IOException {
        for (List<String> start : List.of(List.of("--entrypoint=craton-dev", "--user=1234"), List.<String>of())) {
            String name = "dev" + start.size();
            List<String> options =
                    new ArrayList<>(List.of("--detach", "--name=" + name, "--env=CRATON_DEV_PLAIN_HTTP=true"));
            options.addAll(start);
            containers
                    .run(options, start.isEmpty() ? List.of("dev") : List.of())
                    .succeeds();

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> containers.podman("healthcheck", "run", name).succeeds());
            assertThat(log(name)).contains("export VAULT_ADDR=http://127.0.0.1:8200", "everyone who can reach 0.0.0.0");
            containers.podman("stop", name).succeeds();
        }
    }

    @Test
    void thePackagedChartUsesTheImage() throws IOException {
        String version = containers.image().substring(containers.image().indexOf(':') + 1);
        Path chart = Packages.file("/craton-hsm-" + version + ".tgz", "helm");

        assertThat(at(Manifests.render(scratch, chart, "").pod(), "containers.0.image")
                        .getAsString())
                .isEqualTo(containers.image());
    }

    @Test
    void runsANodeOfTheChartWithWhichAnApplicationSigns() throws IOException {
        Files.createDirectory(home());
        Path hosts = Files.writeString(scratch.resolve("hosts"), "127.0.0.1 localhost " + POD_HOST + "\n");
        Files.setAttribute(hosts, "unix:mode", 0644);
        setup("kubernetes-secrets", "--release=hsm", "--namespace=hsm", "--replicas=1");
        Manifests objects = Manifests.render(scratch, "{replicas: 1, javaOptions: ['-XX:TieredStopAtLevel=1']}")
                .and(ChartSecretsTest.secrets(scratch, home()));
        PodVolumes node = PodVolumes.create(scratch.resolve("hsm-0"), "hsm-0", objects.pod(), objects);
        node.applyOwnership();

        createCluster(node);
        containers.run(node, "containers.0", "--detach", "--name=node", hosts()).succeeds();
        awaitProbes(node.pod());
        assertThat(containers.podman("exec", "node", "craton-hsm", "pod", "read", "/etc/craton-hsm/node.pem"))
                .extracting(Result::out)
                .isEqualTo(Files.readString(home().resolve("hsm-0/node.pem")));
        scrapeMetrics();
        curl("--insecure", "https://127.0.0.1:7110/healthz").succeeds();
        createToken();
        signFromAnApplicationPod();

        containers.podman("stop", "--time=600", "node").succeeds();
        assertThat(containers.podman("wait", "node").out()).isEqualToIgnoringNewLines("143");
        assertThat(containers.run(node, "initContainers.0", hosts()).succeeds().out())
                .as("a pod with data does not wait")
                .isEqualToIgnoringNewLines("Starting the node.");
    }

    private static void createCluster(PodVolumes node) throws IOException {
        containers
                .run(node, "initContainers.0", "--detach", "--name=bootstrap", hosts())
                .succeeds();
        await().atMost(Result.DEADLINE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> log("bootstrap").contains("The volume is empty"));
        containers
                .podman("exec", "bootstrap", "craton-hsm", "pod", "create-cluster")
                .succeeds();
        assertThat(containers.podman("wait", "bootstrap").out()).isEqualToIgnoringNewLines("0");
    }

    private static void awaitProbes(JsonObject pod) {
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            String url = "https://127.0.0.1:7108"
                    + at(pod, "containers.0." + probe + ".httpGet.path").getAsString();
            await().atMost(Result.DEADLINE).pollInterval(Duration.ofSeconds(2)).until(() -> {
                assertThat(containers
                                .podman("ps", "--quiet", "--filter=name=node")
                                .out())
                        .as(() -> log("node"))
                        .isNotBlank();
                return curl("--insecure", url).exitCode() == 0;
            });
        }
    }

    /** As the ServiceMonitor does it: it verifies the name of the Service, but requests the pod's address. */
    private static void scrapeMetrics() {
        setup("operator-certificate", "prometheus", "--roles=viewer");
        Result metrics = curl(
                "--header",
                "Host: 127.0.0.1:7103",
                "--resolve",
                ADMIN_HOST + ":7103:127.0.0.1",
                "--cacert",
                home().resolve("ca/ca.pem").toString(),
                "--cert",
                home().resolve("operators/prometheus.pem").toString(),
                "--key",
                home().resolve("operators/prometheus.key").toString(),
                "https://" + ADMIN_HOST + ":7103/metrics");
        assertThat(metrics.succeeds().out()).contains("craton_cluster_quorum_available");
    }

    private static void createToken() throws IOException {
        Files.setAttribute(Files.writeString(home().resolve("pin"), PIN), "unix:mode", 0600);
        admin("token create --label first --so-pin-file pin --pin-file pin");
    }

    private static void signFromAnApplicationPod() throws IOException {
        admin("application onboard web --for pkcs11 --token first --all-keys --allow use,create --out web");
        Manifests example = Manifests.parse(scratch, Manifests.example("install-client"));
        JsonObject pod = at(example.get("Pod", "web"), "spec").getAsJsonObject();
        PodVolumes volumes = PodVolumes.create(
                scratch.resolve("web"), "web", pod, Manifests.secret("web-hsm", home().resolve("web")));
        volumes.applyOwnership();
        containers.run(volumes, "initContainers.0").succeeds();

        // This machine's pkcs11-tool stands in for the application's image.
        List<String> options =
                Containers.options(volumes, list(pod, "containers").getFirst().getAsJsonObject());
        Path out = Files.setAttribute(Files.createDirectory(scratch.resolve("out")), "unix:mode", 0777);
        options.addAll(List.of(
                NODE_NETWORK,
                hosts(),
                "--volume=/usr:/usr:ro",
                "--volume=" + out + ":/out",
                "--entrypoint=pkcs11-tool"));
        String tool = "--module /opt/craton-hsm/libcraton_hsm.so --login --pin " + PIN + " --id 01 ";
        containers
                .run(options, words(tool + "--keypairgen --key-type EC:prime256v1"))
                .succeeds();
        containers
                .run(options, words(tool + "--sign -m ECDSA-SHA256 -i /etc/passwd -o /out/signature"))
                .succeeds();
        assertThat(out.resolve("signature")).hasSize(64);
    }

    private static void setup(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--home=/work");
        containers
                .run(List.of("--user=0", "--volume=" + home() + ":/work"), all)
                .succeeds();
    }

    private static void admin(String arguments) {
        String connection = " --endpoint https://" + POD_HOST + ":7103 --ca ca/ca.pem"
                + " --certificate operators/security-officer.pem --private-key operators/security-officer.key";
        List<String> options = List.of(
                "--user=0",
                "--volume=" + home() + ":/work",
                "--workdir=/work",
                NODE_NETWORK,
                hosts(),
                "--entrypoint=craton-admin");
        containers.run(options, words(arguments + connection)).succeeds();
    }

    private static Result curl(String... arguments) {
        List<String> command = new ArrayList<>(words("curl --fail --silent --show-error --max-time 120 --noproxy *"));
        command.addAll(List.of(arguments));
        return containers.inNetworkOf("node", command.toArray(String[]::new));
    }

    private static String log(String container) {
        Result log = containers.podman("logs", container);
        return log.out() + log.err();
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    /** The option that lets a container resolve the pod's name. */
    private static String hosts() {
        return "--volume=" + scratch.resolve("hosts") + ":/etc/hosts:ro";
    }

    private static Path home() {
        return scratch.resolve("home");
    }
}
