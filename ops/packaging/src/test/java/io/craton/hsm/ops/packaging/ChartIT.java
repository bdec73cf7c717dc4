package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged chart and image with the real Helm, API server and controllers, through the life of a cluster. */
@Tag("long")
@Tag("own-cluster")
@Timeout(2_400)
@SuppressWarnings("NullAway.Init") // set before each test
class ChartIT {
    private static final String PIN = "chart-test-pin";
    private static final String CHART = " hsm craton-hsm-VERSION.tgz --set 'javaOptions={-XX:TieredStopAtLevel=1}' ";
    private static final String SECRET_VERSIONS =
            "kubectl get secret hsm-cluster hsm-authority -o jsonpath={.items[*].metadata.resourceVersion}";

    @TempDir
    Path scratch;

    private Containers containers;
    private ControlPlane plane;
    private Kubelet kubelet;

    @BeforeEach
    void start() throws IOException {
        RootFileSystem.assumeAvailable();
        Packages.assumePrograms("podman", "runc", "curl", "pkcs11-tool");
        plane = new ControlPlane(Files.createDirectory(scratch.resolve("k")));
        plane.start();
        containers = new Containers(scratch.resolve("c"), Packages.file(".tar", "image"));
        kubelet = new Kubelet(plane, containers, scratch.resolve("pods"));
        String version = containers.image().substring(containers.image().indexOf(':') + 1);
        Files.copy(
                Packages.file("/craton-hsm-" + version + ".tgz", "helm"),
                plane.directory().resolve("craton-hsm-VERSION.tgz"));
        plane.shell("""
                kubectl create namespace hsm
                kubectl label namespace hsm pod-security.kubernetes.io/enforce=restricted
                """);
    }

    @AfterEach
    void stop() {
        try (ControlPlane _ = plane;
                Containers _ = containers) {
            System.out.println(kubelet == null ? "" : kubelet.log(""));
        }
    }

    @Test
    void oneInstallationCreatesOneClusterWhateverIsLost() throws IOException {
        installWithTwoJobsAtOnce();
        onlyTheJobMayUseTheApiAndOnlyForItsSecrets();
        createAKeyFromAnApplicationPod();
        registerApplicationsInAnUpgrade();
        admin("cluster-admin", "backup create");
        admin("cluster-admin", "backup download --out prod.backup");
        reinstallWithoutTheFirstVolume();
        reinstallWithoutTheSecrets();
        reinstallWithoutAnyVolume();
        restoreTheBackupWithSecretsOfOnesOwn();
    }

    private void installWithTwoJobsAtOnce() throws IOException {
        plane.shell(Manifests.example("helm install")
                .replace(" hsm craton-hsm-VERSION.tgz ", CHART)
                .replace("kubectl rollout", "true"));
        String twin =
                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"hsm-setup-twin\"}, \"spec\": %s}";
        JsonElement job = at(plane.objects("jobs").objects().getFirst(), "spec.template.spec");
        Files.writeString(plane.directory().resolve("twin.json"), twin.formatted(job));
        plane.shell("kubectl create -f twin.json");

        kubelet.runUntil(() -> kubelet.count("hsm-setup", "The Secrets are complete.") == 2);
        awaitReady(3);
        plane.shell("kubectl delete pod hsm-setup-twin");
        plane.shell(Manifests.example("secrets.yaml") + Manifests.example("base64decode"));

        assertThat(kubelet.log("hsm-setup")).doesNotContain("craton-hsm: ");
        assertThat(kubelet.exec("hsm-1", "craton-hsm pod read /etc/craton-hsm/files/hsm-1.key")
                        .out())
                .contains("PRIVATE KEY");
        assertThat(kubelet.volume("hsm-1", "files").toFile().list())
                .containsExactlyInAnyOrder(
                        "cluster.key", "ca.pem", "ca.crl", "operators.pem", "operators.crl", "hsm-1.pem", "hsm-1.key");
        plane.shell(
                "kubectl get secret hsm-authority -o jsonpath='{.data.break-glass\\.password}' | base64 -d >password; chmod 600 password");
        runAdmin(
                        "login --name break-glass --password-file password --endpoint https://hsm-admin.hsm.svc:7103 --ca ca.pem")
                .succeeds();
        // As the ServiceMonitor does it: it verifies the name of the Service, but requests the pod's address.
        assertThat(plane.shell("""
                        curl -fsS --max-time 60 --cacert ca.pem --cert auditor.pem --key auditor.key -H 'Host: %1$s:7103' \\
                            --resolve hsm-admin.hsm.svc:7103:%1$s https://hsm-admin.hsm.svc:7103/metrics
                        """.formatted(ControlPlane.address(2)))).contains("craton_cluster_quorum_available");
    }

    private void onlyTheJobMayUseTheApiAndOnlyForItsSecrets() throws IOException {
        for (String request : List.of("list secrets", "get secret/other", "delete secret/hsm-cluster", "create pods")) {
            plane.run("kubectl auth can-i --as system:serviceaccount:hsm:hsm-setup " + request)
                    .fails(1);
        }
        assertThat(plane.shell("kubectl get pod hsm-0 -o json")).doesNotContain("serviceaccount", "hsm-authority");
        Files.writeString(plane.directory().resolve("all.yaml"), HelmChartTest.EVERYTHING);
        plane.shell("""
                helm template other craton-hsm-VERSION.tgz -f all.yaml --set serviceMonitor.enabled=false |
                    kubectl create --dry-run=server --validate=strict --warnings-as-errors -f -
                """);
    }

    private void createAKeyFromAnApplicationPod() throws IOException {
        Files.setAttribute(Files.writeString(plane.directory().resolve("pin"), PIN), "unix:mode", 0600);
        admin("security-officer", "token create --label first --so-pin-file pin --pin-file pin");
        admin(
                "security-officer",
                "application onboard web --for pkcs11 --token first --all-keys --allow use,create --out web");
        application("--keypairgen --key-type EC:prime256v1");
        signs();
    }

    private void registerApplicationsInAnUpgrade() {
        String before = plane.shell(SECRET_VERSIONS);
        plane.shell("helm upgrade" + CHART + """
                --set-json 'applications={"shop": {"interfaces": ["vault"], "grants": [{"token": "first", "key": "orders"}]}}'
                """);

        kubelet.runUntil(() -> kubelet.count("hsm-setup", "The Secrets are complete.") == 1
                && kubelet.count("hsm-apply", "shop") == 1);
        kubelet.runUntil(() -> admin("security-officer", "application list").contains("shop"));
        assertThat(plane.shell(SECRET_VERSIONS)).isEqualTo(before);
    }

    private void reinstallWithoutTheFirstVolume() throws IOException {
        String before = plane.shell(SECRET_VERSIONS);
        reinstall("kubectl delete persistentvolumeclaim data-hsm-0", "");

        awaitReady(3);
        signs();
        assertThat(plane.shell(SECRET_VERSIONS)).isEqualTo(before);
    }

    private void reinstallWithoutTheSecrets() {
        reinstall("kubectl delete secret hsm-cluster hsm-authority", "");

        kubelet.runUntil(() -> kubelet.log("hsm-setup").contains("hsm-cluster is missing, but there is data")
                && kubelet.count("hsm-", "Waiting for the cluster's Secret") == 3);
        assertThat(plane.shell("kubectl get secrets")).doesNotContain("hsm-cluster", "hsm-authority");
    }

    private void reinstallWithoutAnyVolume() {
        reinstall("kubectl create -f hsm-secrets.yaml; kubectl delete persistentvolumeclaims --all", "");

        kubelet.runUntil(() -> kubelet.count("hsm-setup", "The Secrets are complete.") == 1
                && kubelet.count("hsm-", "The cluster was created before") == 3);
        for (int pod = 0; pod < 3; pod++) {
            assertThat(kubelet.volume("hsm-" + pod, "data/data/raft")).doesNotExist();
        }
    }

    private void restoreTheBackupWithSecretsOfOnesOwn() throws IOException {
        String own =
                "--set replicas=1,clusterKey.secret=own,tls.trustSecret=own,tls.nodeSecret=own,tls.operatorSecret=own";
        reinstall("""
                kubectl get secret hsm-cluster -o json | sed 's/"name": "hsm-cluster"/"name": "own"/' | kubectl create -f -
                kubectl delete secret hsm-cluster hsm-authority
                """, own + ",maintenance=true");
        kubelet.runUntil(() -> kubelet.log("hsm-0").contains("Maintenance mode"));
        Path backup = Files.copy(plane.directory().resolve("prod.backup"), kubelet.volume("hsm-0", "tmp/prod.backup"));
        Files.setAttribute(backup, "unix:mode", 0644);
        kubelet.exec("hsm-0", "craton-hsm restore --config /etc/craton-hsm/config/node.conf /tmp/prod.backup")
                .succeeds();
        plane.shell("helm upgrade" + CHART + own);
        kubelet.runUntil(() -> plane.shell("kubectl get statefulset hsm -o jsonpath={.status.observedGeneration}")
                .equals("2"));
        plane.shell("kubectl delete pod hsm-0");

        awaitReady(1);
        admin("cluster-admin", "audit renew hsm-0 --yes");
        signs();
    }

    private void reinstall(String loss, String options) {
        plane.shell("helm uninstall hsm");
        kubelet.runUntil(kubelet::isIdle);
        plane.shell(loss + "\nhelm install" + CHART + options);
    }

    private void awaitReady(int pods) {
        JsonObject pod = plane.objects("statefulsets").pod();
        kubelet.runUntil(() -> IntStream.range(0, pods)
                .allMatch(index -> Stream.of("startupProbe", "livenessProbe", "readinessProbe")
                        .map(probe -> at(pod, "containers.0." + probe + ".httpGet.path")
                                .getAsString())
                        .allMatch(path -> plane.run("curl -fk --max-time 10 https://" + ControlPlane.address(index)
                                                + ":7108" + path)
                                        .exitCode()
                                == 0)));
    }

    private void signs() throws IOException {
        assertThat(application("--sign -m ECDSA-SHA256 -i /etc/passwd -o /out/signature")
                        .resolve("signature"))
                .hasSize(64);
    }

    /** Runs the pod of the guide. This machine's pkcs11-tool stands in for its image. Returns its directory /out. */
    private Path application(String arguments) throws IOException {
        Manifests example = Manifests.parse(scratch, Manifests.example("install-client"));
        JsonObject pod = at(example.get("Pod", "web"), "spec").getAsJsonObject();
        PodVolumes volumes = PodVolumes.create(scratch.resolve("web"), "web", pod);
        assertThat(volumes.update(Manifests.secret("web-hsm", plane.directory().resolve("web"))))
                .isTrue();
        JsonObject first = at(pod, "initContainers.0").getAsJsonObject();
        containers
                .run(Containers.options(volumes, first, example), Containers.strings(list(first, "args")))
                .succeeds();

        Path out = Files.setAttribute(Files.createTempDirectory(scratch, "out"), "unix:mode", 0777);
        List<String> options =
                Containers.options(volumes, at(pod, "containers.0").getAsJsonObject(), example);
        options.addAll(kubelet.network());
        options.addAll(List.of("--volume=/usr:/usr:ro", "--volume=" + out + ":/out", "--entrypoint=pkcs11-tool"));
        containers
                .run(
                        options,
                        words("--module /opt/craton-hsm/libcraton_hsm.so --login --pin " + PIN + " --id 01 "
                                + arguments))
                .succeeds();
        return out;
    }

    private String admin(String operator, String arguments) {
        return runAdmin(arguments
                        + " --endpoint https://hsm-admin.hsm.svc:7103 --ca ca.pem --certificate %1$s.pem --private-key %1$s.key"
                                .formatted(operator))
                .succeeds()
                .out();
    }

    private Result runAdmin(String arguments) {
        List<String> options = new ArrayList<>(kubelet.network());
        options.addAll(List.of(
                "--user=0",
                "--tmpfs=/tmp",
                "--volume=" + plane.directory() + ":/work",
                "--workdir=/work",
                "--entrypoint=craton-admin"));
        return containers.run(options, words(arguments));
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
