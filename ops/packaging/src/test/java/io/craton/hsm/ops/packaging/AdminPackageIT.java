package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Installs craton-admin on a clean system without Java. Its training covers a TLS connection on the bundled runtime. */
@Tag("long")
@Tag("own-cluster")
@Timeout(1_800)
class AdminPackageIT {
    private static final String CACHE = "/var/cache/craton-hsm-admin/admin.aot";

    /** Makes the JVM fail if it cannot use the cache, and list where its classes come from. */
    private static final String REQUIRE_CACHE = """
            . "$root/bin/java.sh"
            exec_java -XX:AOTMode=on "-XX:AOTCache=$cache" -Xlog:class+load io.craton.hsm.ops.cli.AdminCli --version
            """;

    private static RootFileSystem start() {
        return RootFileSystem.named("operator").with("man-db", "zsh").start();
    }

    @Test
    void installsWorksAndLeavesNothingBehind() throws IOException {
        try (RootFileSystem machine = start()) {
            String deb = Packages.deb("admin-deb").toString();
            machine.run("dpkg", "--install", deb).succeeds();

            checkCacheIsUsed(machine, "/usr/lib/craton-hsm-admin");
            checkUserWithoutHome(machine);
            checkBashCompletion(machine);
            checkZshCompletion(machine);
            checkManualPages(machine);

            machine.run("CRATON_NO_STARTUP_CACHE=1", "dpkg", "--install", deb).succeeds();
            assertThat(machine.file(CACHE))
                    .as("the cache of the replaced version")
                    .doesNotExist();
            assertThat(machine.run("craton-admin", "--version").succeeds().out())
                    .startsWith("Craton HSM");

            machine.shell("mkdir /var/cache/craton-hsm-admin; echo damaged >" + CACHE)
                    .succeeds();
            assertThat(machine.run("craton-admin", "--version").succeeds().out())
                    .startsWith("Craton HSM");

            machine.run("dpkg", "--purge", "craton-hsm-admin").succeeds();
            // man keeps formatted copies of the pages that were read.
            machine.run("rm", "-r", "/var/cache/man").succeeds();
            assertThat(machine.shell("find /etc /root /tmp /usr /var -name '*craton*admin*' ! -path '"
                                    + Packages.DIRECTORY + "/*'")
                            .succeeds()
                            .out())
                    .isEmpty();
        }
    }

    private static void checkCacheIsUsed(RootFileSystem machine, String root) {
        assertThat(machine.runAs("daemon", "root=" + root, "sh", "-c", REQUIRE_CACHE)
                        .succeeds()
                        .out())
                .contains("com.fasterxml.jackson.databind.ObjectMapper source: shared objects file")
                .contains("sun.security.ssl.SSLSocketImpl source: shared objects file");
    }

    /** Like the users of containers, this one is not in /etc/passwd. */
    private static void checkUserWithoutHome(RootFileSystem machine) {
        Result result =
                machine.run("setpriv", "--reuid=4711", "--regid=4711", "--clear-groups", "craton-admin", "status");

        assertThat(result.fails(2).err()).contains("--endpoint is missing", "/nonexistent/");
    }

    private static void checkBashCompletion(RootFileSystem machine) {
        String script = """
                . /usr/share/bash-completion/completions/craton-admin
                COMP_WORDS=(craton-admin "$@") COMP_CWORD=$# COMP_LINE="craton-admin $*"
                _complete_craton-admin
                echo "${COMPREPLY[*]}"
                """;

        assertThat(machine.run("bash", "-c", script, "bash", "supp").succeeds().out())
                .isEqualTo("support-bundle\n");
        assertThat(machine.run("bash", "-c", script, "bash", "token", "create", "--so")
                        .succeeds()
                        .out())
                .isEqualTo("--so-pin-file\n");
    }

    private static void checkZshCompletion(RootFileSystem machine) throws IOException {
        Files.copy(Repository.resolve("ops/packaging/src/test/sh/complete-in-zsh"), machine.file("/root/complete"));
        for (List<String> example : List.of(
                List.of("supp", "support-bundle"),
                List.of("cluster key act", "activate"),
                List.of("token create --so", "--so-pin-file"),
                List.of("status -o ya", "yaml"))) {
            Result typed =
                    machine.run("timeout", "120", "zsh", "-f", "/root/complete", "craton-admin " + example.getFirst());
            assertThat(typed.succeeds().out()).contains(example.getLast());
        }
    }

    private static void checkManualPages(RootFileSystem machine) {
        assertThat(machine.run("man", "craton-admin").succeeds().out())
                .contains("craton-admin-support-bundle(1)", "--endpoint", "CRATON_ADMIN_CONFIG", "Exit codes");
        assertThat(machine.run("man", "craton-admin-token-create").succeeds().out())
                .contains("--so-pin-file");
        Result all = machine.shell("LC_ALL=C.UTF-8 MANWIDTH=80 man --warnings -l /usr/share/man/man1/craton-admin*");
        assertThat(all.succeeds().err()).isEmpty();
    }

    @Test
    void theTarballWorksAtAnyPathAndThroughALink() {
        try (RootFileSystem machine = start()) {
            Path tarball = Packages.file(".tar.gz", "admin-tarball");
            machine.shell("""
                            mkdir '/opt/any path'
                            tar -C '/opt/any path' --strip-components=1 -xf %s
                            ln -s '/opt/any path/bin/craton-admin' /usr/local/bin/
                            '/opt/any path/bin/create-cache'
                            """.formatted(tarball)).succeeds();

            assertThat(machine.runAs("daemon", "craton-admin", "--help")
                            .succeeds()
                            .out())
                    .contains("support-bundle");
            checkCacheIsUsed(machine, "/opt/any path");
        }
    }
}
