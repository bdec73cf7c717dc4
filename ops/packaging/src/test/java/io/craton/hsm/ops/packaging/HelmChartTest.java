package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.RELEASE;
import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the charts render. */
@Tag("full")
class HelmChartTest {
    /** Sets every optional value. */
    static final String EVERYTHING = """
        image:
          digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
          pullSecrets: [registry]
        replicas: 5
        cluster: {name: recovered, tokenGroups: 5, slots: 8}
        tls:
          revocationLists: {nodes: false, operators: false}
          certManager: {enabled: true, issuerRef: {name: hsm}, extraHosts: [hsm.example.org]}
        applications: {web: {interfaces: [vault], grants: [{token: first, key: tls}]}}
        applyJob: {secret: officer}
        console: {enabled: false}
        extraConfig: |
          pkcs11.min-pin-length = 12
          audit.keep-megabytes = 1024
        extraVolumes: [{name: extra, emptyDir: {}}]
        extraVolumeMounts: [{name: extra, mountPath: /extra}]
        javaOptions: [-Xmx1g, -Xms1g]
        persistence: {storageClass: fast}
        services:
          admin: {type: LoadBalancer, annotations: {a: b}}
          client: {type: NodePort, annotations: {a: b}}
        networkPolicy:
          operators: [{ipBlock: {cidr: 192.0.2.0/24}}]
          monitoring: [{podSelector: {matchLabels: {app: prometheus}}}]
          extraEgress: [{ports: [{port: 636}]}]
        serviceMonitor: {enabled: true, labels: {release: prometheus}}
        antiAffinity: preferred
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: hsm, operator: Exists}]}]
        nodeSelector: {disk: ssd}
        tolerations: [{key: hsm, operator: Exists}]
        priorityClassName: high
        podAnnotations: {a: b}
        podLabels: {a: b}
        podSecurityContext: {runAsUser: 1000680000, runAsGroup: null, fsGroup: null}
        """;

    @TempDir
    Path scratch;

    @Test
    void theChartsPassStrictLinting() {
        for (Path chart : List.of(Manifests.CHART, Manifests.CLIENT_CHART)) {
            LintResult result = new Helm(chart).lint().strict().call();
            assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "replicas: 1", "{maintenance: true, networkPolicy: {enabled: false}}", EVERYTHING})
    void rendersValidObjectsWithRestrictedPodsAndNoSecrets(String values) throws IOException {
        Manifests manifests = Manifests.render(scratch, values);

        manifests.validate();
        assertThat(manifests.all("Secret")).isEmpty();
        assertRestricted(manifests.pod());
    }

    @ParameterizedTest
    @CsvSource({
        "imagePullPolicy:, imagePullPolicies:, imagePullPolicies",
        "containerPort: 7101, containerPort: raft, raft",
        "topologyKey: kubernetes.io/hostname, namespaces: [], topologyKey"
    })
    void theValidationFindsMistakes(String right, String wrong, String message) throws IOException {
        Manifests damaged = Manifests.parse(
                scratch, Manifests.template(scratch, Manifests.CHART, "").replace(right, wrong));

        assertThatThrownBy(damaged::validate).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replicas: 2                                | replicas
        replica: 3                                 | replica
        image: {digest: latest}                    | digest
        cluster: {name: Prod}                      | name
        cluster: {slots: 257}                      | slots
        applications: {web: {}}                    | interfaces
        applications: {web: {interfaces: [aws]}}   | applyJob.secret
        javaOptions: [-Xmx1g -Xms1g]               | javaOptions
        podSecurityContext: {runAsUser: 0}         | runAsUser
        tls: {certManager: {enabled: true}}        | issuerRef.name
        serviceMonitor: {enabled: true}            | networkPolicy.monitoring
        csiProvider: {enabled: true}               | csiProvider.ca
        """)
    void rejectsBadValues(String values, String message) {
        assertThatThrownBy(() -> Manifests.template(scratch, Manifests.CHART, values))
                .hasMessageContaining(message);
    }

    @Test
    void registersApplicationsWithAJobOnlyIfThereAreAny() throws IOException {
        Manifests manifests = Manifests.render(scratch, EVERYTHING);

        JsonObject job = manifests.all("Job").getFirst();
        assertRestricted(Manifests.at(job, "spec.template.spec").getAsJsonObject());
        assertThat(job.toString())
                .contains("\"apply\"", "\"secretName\":\"officer\"", "https://hsm-admin.hsm.svc:7103");
        assertThat(manifests.get("ConfigMap", "hsm-apply").toString()).contains("applications:", "- vault");
        assertThat(manifests.get("NetworkPolicy", RELEASE).toString()).contains("craton-hsm-apply");
        assertThat(Manifests.render(scratch, "").all("Job")).isEmpty();
    }

    @Test
    void offersTheCsiProviderForItsOwnNodesOrOthers() throws IOException {
        Manifests own = Manifests.render(scratch, "csiProvider: {enabled: true, ca: PEM}");
        Manifests others = Manifests.render(scratch, "csiProvider: {enabled: true, ca: PEM, nodes: ['a:1', 'b:2']}");

        own.validate();
        JsonObject provider = own.get("DaemonSet", "hsm-csi-provider");
        assertThat(provider.toString())
                .contains("--endpoint=hsm-0.hsm-nodes.hsm.svc.cluster.local:7110,hsm-1.", ",hsm-2.");
        assertThat(Manifests.at(provider, "spec.template.metadata.labels").toString())
                .as("admitted as an application, and not taken for a node")
                .contains("craton-hsm/client")
                .doesNotContain("\"craton-hsm\"");
        assertThat(others.get("DaemonSet", "hsm-csi-provider").toString()).contains("\"--endpoint=a:1,b:2\"");
    }

    @Test
    void offersTheAlertRulesAndTheDashboard() throws IOException {
        Manifests manifests =
                Manifests.render(scratch, "{prometheusRule: {enabled: true}, grafanaDashboard: {enabled: true}}");

        manifests.validate();
        assertThat(manifests
                        .get("PrometheusRule", "hsm")
                        .getAsJsonObject("spec")
                        .get("groups")
                        .toString())
                .contains("CratonPinLocked", "{{ $labels.subject }}");
        assertThat(manifests
                        .get("ConfigMap", "hsm-dashboard")
                        .getAsJsonObject("data")
                        .get("craton-hsm.json")
                        .getAsString())
                .isEqualTo(Files.readString(Repository.resolve("docs/operate/alerts/grafana-dashboard.json")));
    }

    @Test
    void scalingRestartsNoPodButChangingASettingDoes() throws IOException {
        assertThat(podTemplate("replicas: 5")).isEqualTo(podTemplate(""));
        assertThat(podTemplate("extraConfig: audit.key-uses = false")).isNotEqualTo(podTemplate(""));
    }

    @Test
    void aClusterWithoutAMajorityIsNeitherRestartedNorKeptFromRecovering() throws IOException {
        Manifests manifests = Manifests.render(scratch, "");

        assertThat(text(manifests.pod(), "containers.0.livenessProbe.httpGet.path"))
                .isEqualTo("/health/live");
        assertThat(text(manifests.get("StatefulSet", RELEASE), "spec.podManagementPolicy"))
                .isEqualTo("Parallel");
        assertThat(text(manifests.get("Service", "hsm-nodes"), "spec.publishNotReadyAddresses"))
                .isEqualTo("true");
    }

    @Test
    void anEmptyListOfPeersAdmitsNobody() throws IOException {
        JsonObject policy =
                Manifests.render(scratch, "networkPolicy: {applications: []}").get("NetworkPolicy", RELEASE);

        assertThat(list(policy.get("spec"), "ingress"))
                .singleElement()
                .satisfies(rule -> assertThat(list(rule, "from")).hasSize(1));
    }

    @Test
    void theClientTemplatesRenderThePodOfTheGuide() throws IOException {
        Path chart = Manifests.chart(scratch, Manifests.example("craton-hsm-client.initContainer"));
        Result.of(
                        "cp",
                        "-R",
                        Manifests.CLIENT_CHART.toString(),
                        Files.createDirectory(chart.resolve("charts")).toString())
                .succeeds();
        Manifests plain = Manifests.parse(scratch, Manifests.example("install-client"));

        plain.validate();
        assertThat(Manifests.render(scratch, chart, "")).isEqualTo(plain);
    }

    private JsonElement podTemplate(String values) throws IOException {
        return at(Manifests.render(scratch, values).get("StatefulSet", RELEASE), "spec.template");
    }

    /** The Pod Security Standard "restricted", and a read-only root file system. */
    private static void assertRestricted(JsonObject pod) {
        assertThat(text(pod, "securityContext.runAsNonRoot")).isEqualTo("true");
        assertThat(text(pod, "securityContext.seccompProfile.type")).isEqualTo("RuntimeDefault");
        assertThat(Stream.concat(list(pod, "initContainers").stream(), list(pod, "containers").stream()))
                .allSatisfy(container -> {
                    assertThat(text(container, "securityContext.allowPrivilegeEscalation"))
                            .isEqualTo("false");
                    assertThat(text(container, "securityContext.readOnlyRootFilesystem"))
                            .isEqualTo("true");
                    assertThat(text(container, "securityContext.capabilities.drop.0"))
                            .isEqualTo("ALL");
                });
    }

    private static String text(JsonElement root, String path) {
        return at(root, path).getAsString();
    }
}
