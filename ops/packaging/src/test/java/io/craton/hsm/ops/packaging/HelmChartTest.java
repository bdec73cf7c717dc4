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
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
          certManager: {enabled: true, issuerRef: {name: hsm}}
          trustSecret: own
          operatorSecret: own
          extraHosts: [hsm.example.org]
        clusterKey: {secret: own}
        applications: {web: {interfaces: [vault], grants: [{token: first, key: tls}]}}
        applyJob: {secret: officer}
        console: {enabled: false}
        config:
          pkcs11: {min-pin-length: 12}
          audit: {keep-megabytes: 1024, syslog: {host: log.example.org, authorities: /etc/craton-hsm/trust/ca.pem}}
          admin: {health: {host: 0.0.0.0}}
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
        manifests
                .all("Job")
                .forEach(job -> assertRestricted(at(job, "spec.template.spec").getAsJsonObject()));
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
        {applications: {web: {interfaces: [aws]}}, tls: {operatorSecret: a}} | applyJob.secret
            config: {backup.s3.url: a}                 | backup.s3.url
            tls: {nodeSecret: a}                       | tls.trustSecret
            tls: {trustSecret: a}                      | tls.nodeSecret
        javaOptions: [-Xmx1g -Xms1g]               | javaOptions
        podSecurityContext: {runAsUser: 0}         | runAsUser
        tls: {trustSecret: a, certManager: {enabled: true}} | issuerRef.name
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

        JsonObject job = manifests.all("Job").stream()
                .filter(it -> text(it, "metadata.name").startsWith("hsm-apply"))
                .findFirst()
                .orElseThrow();
        assertRestricted(Manifests.at(job, "spec.template.spec").getAsJsonObject());
        assertThat(job.toString())
                .contains("\"apply\"", "\"secretName\":\"officer\"", "https://hsm-admin.hsm.svc:7103");
        assertThat(manifests.get("ConfigMap", "hsm-apply").toString()).contains("applications:", "- vault");
        assertThat(manifests.get("NetworkPolicy", RELEASE).toString()).contains("craton-hsm-apply");
        assertThat(Manifests.render(scratch, "").all("Job")).hasSize(1);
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
        assertThat(podTemplate("config: {audit: {key-uses: false}}")).isNotEqualTo(podTemplate(""));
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
                .hasSize(2)
                .allSatisfy(rule -> assertThat(list(rule, "from")).hasSize(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {}                                                                      |
            config: {backup: {s3: {url: "https://s3.example.org"}}}                         | 443
            config: {backup: {s3: {url: "https://[2001:db8::1]:9000"}}}                     | 9000
            config: {sign-in: {oidc: [{issuer: "https://id.example.org:8443/realms/a"}]}}   | 8443
            config: {sign-in: {directories: [{servers: [{port: 636}, {port: 389}]}]}}       | 636 389
            config: {audit: {syslog: {host: a}, witness: {url: "https://b/c"}}}             | 443 6514
            config: {audit: {open-telemetry: {url: "https://a:4318/v1/logs"}}}              | 4318
            {config: {backup: {s3: {url: "https://a"}}}, networkPolicy: {servers: []}}      |
            """)
    void nodesMayConnectToTheConfiguredServersAndNoOthers(String values, @Nullable String ports) throws IOException {
        JsonObject policy = Manifests.render(scratch, values).get("NetworkPolicy", RELEASE);

        assertThat(list(policy.get("spec"), "egress").stream()
                        .flatMap(rule -> list(rule, "ports").stream())
                        .map(port -> text(port, "port"))
                        .collect(Collectors.joining(" ")))
                .isEqualTo("7101 7102 7109 53 53" + (ports == null ? "" : " " + ports));
    }

    @Test
    void withCertManagerANodeAcceptsItsConfigurationAndHasAKeyThatIsInNoSecret(@TempDir Path own) throws Exception {
        TestAuthority.create(own, "ca").issue("hsm-1");
        Files.copy(own.resolve("ca.pem"), own.resolve("operators.pem"));
        Files.write(own.resolve("cluster.key"), new byte[32]);
        Manifests objects = Manifests.render(scratch, EVERYTHING).and(Manifests.secret("own", own));
        PodVolumes volumes = PodVolumes.create(scratch.toRealPath().resolve("pod"), "hsm-1", objects.pod());
        assertThat(volumes.update(objects)).isTrue();
        // In a pod, it belongs to root and not to the reader.
        Files.setAttribute(volumes.directory().resolve("key/cluster.key"), "unix:mode", 0400);
        // What the driver of cert-manager would write.
        Files.copy(own.resolve("ca-hsm-1.pem"), volumes.directory().resolve("tls/tls.crt"));
        Files.copy(own.resolve("ca-hsm-1.key"), volumes.directory().resolve("tls/tls.key"));
        String text = Files.readString(volumes.directory().resolve("config/node.conf"))
                .replace("${POD_NAME}", "hsm-1");
        for (PodVolumes.Mount mount : volumes.mounts(at(objects.pod(), "containers.0"))) {
            text = text.replace("\"" + mount.target(), "\"./" + mount.source().getFileName());
        }

        assertThat(NodeConfiguration.load(Files.writeString(volumes.directory().resolve("node.conf"), text))
                        .cluster()
                        .nodes())
                .hasSize(5);
        assertThat(objects.pod().toString())
                .contains(
                        "${POD_NAME},${POD_NAME}.hsm-nodes.hsm.svc.cluster.local,hsm.hsm.svc,hsm-admin.hsm.svc,hsm.example.org")
                .doesNotContain("--generated");
    }

    @Test
    void theServiceMonitorTrustsTheGeneratedCa() throws IOException {
        String values = "{serviceMonitor: {enabled: true}, networkPolicy: {enabled: false}}";
        JsonElement tls =
                at(Manifests.render(scratch, values).get("ServiceMonitor", RELEASE), "spec.endpoints.0.tlsConfig");

        assertThat(List.of(text(tls, "serverName"), text(tls, "ca.secret.name"), text(tls, "ca.secret.key")))
                .containsExactly("hsm-admin.hsm.svc", "hsm-cluster", "ca.pem");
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
