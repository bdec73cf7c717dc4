package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart and {@code craton-hsm kubernetes-secrets} together give a node a configuration that it accepts. */
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag("full")
class ChartSecretsTest {
    @TempDir
    static Path scratch;

    private static Path home;
    private static Manifests secrets;

    @BeforeAll
    static void createSecrets() throws IOException {
        home = scratch.resolve("home");
        Path target = Repository.resolve("ops/setup/target");
        Result.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "@" + Repository.resolve("ops/packaging/jvm/short-command.args"),
                        "--class-path=" + target + "/classes:" + target + "/lib/*",
                        "io.craton.hsm.ops.setup.SetupMain",
                        "kubernetes-secrets",
                        "--home=" + home,
                        "--release=hsm",
                        "--namespace=hsm",
                        "--replicas=5",
                        "--host=hsm.example.org")
                .succeeds();
        secrets = secrets(scratch, home);
    }

    static Manifests secrets(Path scratch, Path home) throws IOException {
        return Manifests.parse(
                scratch,
                Files.readString(home.resolve("kubernetes/cluster-key.yaml"))
                        + Files.readString(home.resolve("kubernetes/certificates.yaml")));
    }

    @Test
    void theSecretsAreValid() throws IOException {
        assertThat(secrets.objects()).hasSize(3);
        secrets.validate();
    }

    @Test
    void aNodeAcceptsTheDefaultConfigurationAndHasItsOwnCertificate() throws Exception {
        NodeConfiguration configuration = load(Manifests.render(scratch, "").and(secrets));

        assertThat(configuration.cluster().nodes()).hasSize(3);
        assertThat(names(configuration.tls().certificate()))
                .contains("hsm-1", configuration.cluster().nodes().get(1).host());
    }

    @Test
    void withCertManagerAPodHasOnlyItsOwnKey() throws Exception {
        Manifests objects = Manifests.render(scratch, HelmChartTest.EVERYTHING).and(secrets);
        JsonObject volume = list(objects.pod(), "volumes").stream()
                .map(JsonElement::getAsJsonObject)
                .filter(it -> it.get("name").getAsString().equals("tls"))
                .findFirst()
                .orElseThrow();
        String hosts = at(volume, "csi.volumeAttributes")
                .getAsJsonObject()
                .get("csi.cert-manager.io/dns-names")
                .getAsString();

        assertThat(volume.keySet()).containsExactlyInAnyOrder("name", "csi");
        assertThat(hosts.replace("${POD_NAME}", "hsm-1").split(","))
                .containsExactlyInAnyOrderElementsOf(names(home.resolve("hsm-1/node.pem")));
        assertThat(load(objects).cluster().nodes()).hasSize(5);
    }

    @Test
    void theServiceMonitorCanVerifyTheNodes() throws Exception {
        JsonObject monitor = Manifests.render(scratch, HelmChartTest.EVERYTHING).get("ServiceMonitor", "hsm");
        var tls = at(monitor, "spec.endpoints.0.tlsConfig");

        assertThat(names(home.resolve("hsm-0/node.pem")))
                .contains(at(tls, "serverName").getAsString());
        assertThat(PodVolumes.entries(secrets, "Secret", at(tls, "ca.secret.name")))
                .containsEntry(at(tls, "ca.secret.key").getAsString(), Files.readAllBytes(home.resolve("ca/ca.pem")));
    }

    /** Reads the configuration of the second pod, with the paths of its mounts replaced by their sources. */
    private static NodeConfiguration load(Manifests objects) throws Exception {
        Path directory = Files.createTempDirectory(scratch, "p");
        PodVolumes volumes = PodVolumes.create(directory, "hsm-1", objects.pod(), objects);
        // What the driver of cert-manager would write.
        Files.copy(home.resolve("hsm-1/node.pem"), directory.resolve("tls/tls.crt"));
        Files.copy(home.resolve("hsm-1/node.key"), directory.resolve("tls/tls.key"));
        String text = Files.readString(directory.resolve("config/node.conf")).replace("${POD_NAME}", "\"hsm-1\"");
        for (PodVolumes.Mount mount : volumes.mounts(at(objects.pod(), "containers.0"))) {
            text = text.replace(
                    "\"" + mount.target(), "\"./" + directory.toRealPath().relativize(mount.source()));
        }
        return NodeConfiguration.load(Files.writeString(directory.resolve("node.conf"), text));
    }

    private static List<String> names(Path certificate) throws Exception {
        return PemFiles.certificates(certificate).getFirst().getSubjectAlternativeNames().stream()
                .map(name -> name.get(1).toString())
                .toList();
    }
}
