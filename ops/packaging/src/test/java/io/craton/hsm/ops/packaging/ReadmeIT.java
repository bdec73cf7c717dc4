package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs every command of README.md on a Debian system that has only the sources and a JDK. It shares this machine's
 * network, because the commands download from Debian, Maven Central and conda-forge.
 */
@Tag("long")
@Tag("own-cluster")
class ReadmeIT {
    private static final Duration DEADLINE = Duration.ofMinutes(30);

    /** Copies the sources, the JDK, and the settings with which this machine reaches these repositories. */
    private static final String PREPARATION = """
            root=$1
            mkdir "$root/root/craton"
            git ls-files -z --cached --others --exclude-standard |
                tar --null --ignore-failed-read -T - -cf - | tar -C "$root/root/craton" -xf -
            cp -RL "$2" "$root/opt/jdk"
            cp /etc/resolv.conf "$root/etc"
            [ ! -d /usr/local/share/ca-certificates ] || cp -R /usr/local/share/ca-certificates "$root/usr/local/share"
            apt-config dump | sed -nE '/^Acquire::(Check-|https?::Proxy)/p' >"$root/etc/apt/apt.conf.d/host"
            apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main' 'Origin: Debian' 'Component: main' |
                sort -u >"$root/etc/apt/sources.list"
            # The servers that bin/test installs must not listen on this machine's addresses.
            printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
            """;

    private static Readme readme;
    private static RootFileSystem laptop;

    @BeforeAll
    static void checkOut() throws IOException {
        Packages.assumePrograms("git");
        readme = Readme.parse(Readme.text());
        laptop = RootFileSystem.named("laptop")
                .with("apt")
                .network(Path.of("/proc/self/ns/net"))
                .start();
        Result.of(new ProcessBuilder(
                                "bash",
                                "-euo",
                                "pipefail",
                                "-c",
                                PREPARATION,
                                "-",
                                laptop.file("/").toString(),
                                System.getProperty("java.home"))
                        .directory(Repository.ROOT.toFile()))
                .succeeds();
        run("! command -v mvn gcc make && test ! -e ~/.m2");
    }

    @AfterAll
    static void remove() {
        if (laptop != null) {
            laptop.close();
        }
    }

    @Test
    void aNewUserSeesTheFailOverAndInstallsThePackages() {
        assertThat(run(readme.start())).contains("The cluster is ready.");
        try {
            run("apt-get -qq install --no-install-recommends python3-pykcs11");
            assertThat(run(readme.demonstration()))
                    .containsSubsequence("signature 4 took", "killed the leader n", "signature 12 took");
        } finally {
            run("bin/craton down");
        }

        run(readme.packaging());
        try (RootFileSystem server =
                RootFileSystem.named("hsm1").systemd().start().unattended()) {
            var _ = new Network(server);
            laptop.copy("/root/craton/target/packages", server, "/srv");
            server.shell("cd /srv/packages\n" + readme.installation()).succeeds();
            assertThat(server.file("/srv/packages/hello.sig")).hasSize(64);
        }
    }

    /** The default tier does not include this class. */
    @Test
    void theMainTestsPass() {
        assertThat(run(readme.tests())).contains("Duration of each phase");
    }

    private static String run(String script) {
        String prologue = "exec 2>&1; unset CRATON_NODE_JAVA_OPTS; cd ~/craton\n";
        Result result =
                Result.of(laptop.command("root", List.of("HOME=/root", "bash", "-ec", prologue + script)), DEADLINE);
        System.out.println(result.out());
        return result.succeeds().out();
    }
}
