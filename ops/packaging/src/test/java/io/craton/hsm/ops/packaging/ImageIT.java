package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container image. {@link ChartIT} runs its nodes. */
@Tag("long")
@Tag("own-cluster")
@SuppressWarnings("NullAway.Init") // set before all tests
class ImageIT {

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
        // Podman ignores the health check of an OCI image. The configuration is not compressed in the archive.
        String test = Result.of(new ProcessBuilder(
                        "grep",
                        "-aom1",
                        "\"Test\": .*]",
                        Packages.file(".tar", "image").toString()))
                .succeeds()
                .out();
        List<String> healthCheck = words(
                test.replaceFirst(".*\"CMD\", ", "").replaceAll("[\",\\]]", "").strip());
        for (List<String> start : List.of(List.of("--entrypoint=craton-dev", "--user=1234"), List.<String>of())) {
            String name = "dev" + start.size();
            List<String> options = new ArrayList<>(List.of(
                    "--detach", "--name=" + name, "--tmpfs=/tmp:exec,mode=1777", "--env=CRATON_DEV_PLAIN_HTTP=true"));
            options.addAll(start);
            containers
                    .run(options, start.isEmpty() ? List.of("dev") : List.of())
                    .succeeds();

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .failFast(() -> assertThat(log(name)).doesNotContain("craton-hsm dev:", "Exception"))
                    .untilAsserted(() -> containers
                            .podman(Stream.concat(Stream.of("exec", name), healthCheck.stream())
                                    .toArray(String[]::new))
                            .succeeds());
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

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    private static String log(String container) {
        Result log = containers.podman("logs", container);
        return log.out() + log.err();
    }
}
