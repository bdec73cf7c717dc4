package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows each tutorial on a new system, as a user with sudo, and compares the output with that on the page. */
@Tag("long")
@Tag("own-cluster")
@Timeout(1_800)
class TutorialsIT {
    private static final Duration PROMISED = Duration.ofMinutes(15);
    private static final String END_OF_STEP = "=== end of step ===";
    private static final Pattern STEP =
            Pattern.compile("(?s)\n\n```\n(?<commands>.*?\n)```(?:\n\n```text\n(?<output>.*?)\n```)?");

    @Test
    void tlsServer() throws IOException {
        follow("tls-server");
    }

    @Test
    void vaultApi() throws IOException {
        follow("vault-api");
    }

    @Test
    void kubernetes() throws IOException {
        follow("kubernetes", CondaProgram.KUBE_APISERVER.path(), CondaProgram.KUBECTL.path());
    }

    /** @param downloads programs that the reader gets from the internet */
    private static void follow(String name, Path... downloads) throws IOException {
        String page = Files.readString(Repository.resolve("docs/tutorials/" + name + ".md"));
        List<MatchResult> steps = STEP.matcher(page).results().toList();
        assertThat(STEP.matcher(page).replaceAll("")).as("outside the steps").doesNotContain("```");
        String script = steps.stream()
                .map(step -> step.group("commands") + "echo '" + END_OF_STEP + "'\n")
                .collect(Collectors.joining("", "export HOME=/home/reader; cd; exec 2>&1\n", ""));

        // The system has no network, so Debian's packages are there from the start.
        try (RootFileSystem machine = RootFileSystem.named("tutorial")
                .with("sudo", "curl", "jq", "openssl", "nginx-light", "libengine-pkcs11-openssl")
                .with("etcd-server", "etcd-client")
                .systemd()
                .start()) {
            prepare(machine, downloads);
            Result result =
                    Result.of(machine.command("reader", List.of("bash", "-eo", "pipefail", "-c", script)), PROMISED);
            System.out.println(result.out());
            assertThat(result.exitCode())
                    .as(() -> machine.run("journalctl", "-n", "60").out())
                    .isZero();
            compare(steps, List.of(result.out().split(END_OF_STEP)));
        }
    }

    private static void prepare(RootFileSystem machine, Path... downloads) throws IOException {
        machine.shell("""
                useradd --create-home --user-group reader
                echo 'reader ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/reader
                echo 'Defaults env_file=/etc/environment' >>/etc/sudoers.d/reader
                echo CRATON_NO_STARTUP_CACHE=1 >>/etc/environment
                """).succeeds();
        for (String part : List.of("node-deb", "admin-deb", "client-deb", "kubernetes")) {
            machine.run("cp", Packages.deb(part).toString(), "/home/reader").succeeds();
        }
        for (Path program : downloads) {
            Files.copy(program, machine.file("/usr/local/bin/" + program.getFileName()));
        }
    }

    /** Three dots stand for any text, and the width of columns does not matter. */
    private static void compare(List<MatchResult> steps, List<String> outputs) {
        for (int i = 0; i < steps.size(); i++) {
            String expected = steps.get(i).group("output");
            if (expected != null) {
                assertThat(words(outputs.get(i)))
                        .as(steps.get(i).group("commands"))
                        .matches(Stream.of(expected.split("\\.{3}", -1))
                                .map(part -> Pattern.quote(words(part)))
                                .collect(Collectors.joining(".*")));
            }
        }
    }

    private static String words(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
