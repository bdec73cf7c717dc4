package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.DocumentedPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Installs a signed release with apt, as docs/install/debian.md describes. */
@Tag("long")
@Tag("own-cluster")
class AptRepositoryIT {
    private static final Path RELEASE = Packages.DIRECTORY.resolve("release");

    @TempDir
    static Path keys;

    @BeforeAll
    static void build() {
        Packages.assumePrograms("gpg", "gpgconf");
        gpg("--passphrase", "", "--quick-generate-key", "Craton HSM releases", "ed25519")
                .succeeds();
        build(RELEASE, "--version 7.8.9 --fast --sign releases node-deb client-deb admin-deb kubernetes");
    }

    @AfterAll
    static void stopAgent() {
        Result.of("env", "gpgconf", "--homedir", keys.toString(), "--kill", "all");
    }

    @Test
    void installsProgramsThatReportThePackagedVersion() throws IOException {
        try (RootFileSystem system = machine()) {
            assertThat(install(system).succeeds().err()).doesNotContain("W: ");
            system.shell("apt-get install craton-hsm-kubernetes").succeeds();

            for (String program : List.of("craton-hsm", "craton-admin", "craton-kubernetes")) {
                assertThat(system.run(program, "--version").succeeds().out()).contains(" 7.8.9");
            }
            system.run("craton-hsm", "setup", "--host", "127.0.0.1").succeeds();
            assertThat(system.service("craton-hsm").log()).contains("7.8.9", "integrity=OK");
            assertThat(system.file("/usr/share/doc/craton-hsm-admin/html/search.html"))
                    .isNotEmptyFile();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sed -i s/Label:.C/Label:.K/ dists/stable/InRelease              | BADSIG
            rm dists/stable/InRelease                                       | does not have a Release file
            sed -i s/optional/required/ dists/stable/main/*/Packages        | Hash Sum mismatch
            sed -i s/C_GetInfo/C_BadInfo/ pool/craton-hsm-client*           | Hash Sum mismatch
            """)
    void refusesARepositoryThatWasChanged(String change, String message) throws IOException {
        try (RootFileSystem system = machine()) {
            system.shell("cd /srv/craton-hsm/apt && " + change).succeeds();

            assertThat(install(system).fails(100).err()).contains(message);
            assertThat(system.file("/usr/lib/craton-hsm")).doesNotExist();
        }
    }

    @Test
    void signsAReleaseWithTheReleaseKeyByDefault(@TempDir Path output) {
        build(output, "--version 7.8.9 helm");

        gpg("--verify", output + "/SHA256SUMS.asc", output + "/SHA256SUMS").succeeds();
        gpg("--verify", output + "/SHA256SUMS.asc", RELEASE + "/SHA256SUMS").fails(1);
    }

    private static RootFileSystem machine() {
        RootFileSystem system = RootFileSystem.named("hsm1").systemd().start().unattended();
        // It has no network, and so cannot reach Debian.
        system.shell("rm /etc/apt/sources.list; mkdir /srv/craton-hsm; cp -R " + RELEASE + "/apt /srv/craton-hsm")
                .succeeds();
        return system;
    }

    private static Result install(RootFileSystem system) throws IOException {
        return system.shell(
                "export CRATON_NO_STARTUP_CACHE=1\n" + DocumentedPage.blocks("docs/install/debian.md", "sh"));
    }

    private static void build(Path output, String arguments) {
        ProcessBuilder builder = Packages.command(output, List.of(arguments.split(" ")));
        builder.environment().put("GNUPGHOME", keys.toString());
        Result.of(builder).succeeds();
    }

    private static Result gpg(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("gpg", "--batch", "--homedir", keys.toString());
        builder.command().addAll(List.of(arguments));
        return Result.of(builder);
    }
}
