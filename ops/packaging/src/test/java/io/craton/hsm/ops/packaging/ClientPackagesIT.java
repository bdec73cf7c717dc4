package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.crypto.seal.PinWrap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages and tarballs of the client, on each platform, with a node that they reach over TLS. */
@Tag("long")
@Tag("own-cluster")
class ClientPackagesIT {
    private static final String MODULE = "/usr/lib/x86_64-linux-gnu/pkcs11/libcraton_hsm.so";
    private static final String ARM64_ROOT = "/usr/aarch64-linux-gnu";

    @TempDir
    static Path cluster;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startNode() throws IOException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the other platforms are built on amd64");
        Path module = Repository.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so");
        craton("home", "--module", module.toString(), "prepare", "1").succeeds();
        // Every process of the tests logs in.
        Files.writeString(
                cluster.resolve("n1/node.conf"),
                "crypto.pin-iterations = " + PinWrap.MIN_ITERATIONS + "\n",
                StandardOpenOption.APPEND);
        craton("up", "--nodes", "1").succeeds();
        Result.of(
                        "env",
                        "CRATON_HOME=" + cluster,
                        "bash",
                        "-c",
                        """
                        eval "$("$0" env)"
                        craton-admin application onboard www --for pkcs11 --out "$CRATON_HOME/www" \\
                            --token "$CRATON_TOKEN" --all-keys --allow use,create,destroy
                        """,
                        Repository.resolve("bin/craton").toString())
                .succeeds();
    }

    @AfterAll
    static void stopNode() {
        craton("down");
    }

    private static Result craton(String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(Repository.resolve("bin/craton").toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("CRATON_HOME", cluster.toString());
        return Result.of(builder);
    }

    private static RootFileSystem.Builder workstation() {
        return RootFileSystem.named("workstation").with("curl", "gnutls-bin", "openssh-client", "p11-kit");
    }

    @Test
    void doesNotDisturbOtherProgramsUntilItIsConfigured() {
        List<String> commands = List.of(
                "p11tool --list-tokens",
                "p11tool --list-all-certs pkcs11:token=other",
                "curl -sS file:///etc/hostname",
                "ssh -G example.org");
        try (RootFileSystem system = workstation().start()) {
            List<Result> before = commands.stream().map(system::shell).toList();
            system.install(Packages.deb("client-deb"));

            assertThat(commands.stream().map(system::shell)).isEqualTo(before);
            Result modules = system.run("p11-kit", "list-modules").succeeds();
            assertThat(modules.out()).contains("Craton HSM (not configured)");
            assertThat(modules.err()).isEmpty();
        }
    }

    @Test
    void checksItsIntegrityAndItsConfigurationOnceThereIsOne() {
        try (RootFileSystem system = workstation().start()) {
            system.install(Packages.deb("client-deb"));
            system.shell("echo >>" + MODULE).succeeds();
            assertThat(system.run("p11-kit", "list-modules").err()).isEmpty();

            system.shell("echo wrong = 1 >/etc/craton-hsm/client.conf").succeeds();
            assertThat(system.run("p11-kit", "list-modules").err())
                    .contains("client.conf:1: unknown setting 'wrong'", "does not match its .hmac file");
        }
    }

    @Test
    void p11KitAndSshAgentUseItWithoutSetup() {
        Path network = Path.of("/proc", String.valueOf(ProcessHandle.current().pid()), "ns/net");
        try (RootFileSystem system = workstation().network(network).start()) {
            system.install(Packages.deb("client-deb"));
            Result.of(
                            "sh",
                            "-c",
                            "cp $0/www/* $0/user.pin $1",
                            cluster.toString(),
                            system.file("/etc/craton-hsm").toString())
                    .succeeds();
            assertThat(system.run("p11tool", "--list-tokens").succeeds().out()).contains("Label: craton-demo");

            Result agent = system.shell("""
                module=%s
                cd /tmp
                GNUTLS_PIN=$(cat /etc/craton-hsm/user.pin) p11tool --login --generate-privkey ecdsa \\
                    --curve secp256r1 --label ssh --id 01 pkcs11:token=craton-demo
                printf '#!/bin/sh\\ncat /etc/craton-hsm/user.pin\\n' >ask
                chmod 700 ask
                export SSH_ASKPASS=/tmp/ask SSH_ASKPASS_REQUIRE=force
                eval "$(ssh-agent)"
                cp $module /opt
                ssh-add -s /opt/libcraton_hsm.so || echo refused elsewhere
                ssh-add -s $module 2>&1
                ssh-add -L >key.pub
                ssh-add -T key.pub
                """.formatted(MODULE));
            assertThat(agent.succeeds().out()).contains("refused elsewhere", "Card added: " + MODULE);
        }
    }

    @Test
    void bothArchitecturesCanBeInstalledTogetherAndRemoved() {
        assumeArm64();
        try (RootFileSystem system = workstation().start()) {
            system.install(Packages.deb("client-deb"));
            // The system has no C library for arm64.
            system.shell("dpkg --add-architecture arm64; dpkg --force-depends --install "
                            + Packages.deb("client-arm64"))
                    .succeeds();
            assertThat(system.file(MODULE)).exists();
            assertThat(system.file(MODULE.replace("x86_64", "aarch64"))).exists();

            system.shell("""
                touch /etc/craton-hsm/client.key
                dpkg --purge craton-hsm-client:amd64 craton-hsm-client:arm64
                """).succeeds();
            assertThat(system.shell("find /etc /usr -ipath '*craton*' ! -type d")
                            .out())
                    .isEqualTo("/etc/craton-hsm/client.key\n");
        }
    }

    @Test
    void theTarballForGlibcSigns() {
        Path module = unpack("client-tarball");
        signs(module, "gcc");
    }

    @Test
    void theTarballForArm64Signs() {
        assumeArm64();
        Packages.assumePrograms("qemu-aarch64-static");
        Path module = unpack("client-arm64");
        signs(module, "aarch64-linux-gnu-gcc", "qemu-aarch64-static", "-L", ARM64_ROOT);
        OldGlibcIT.assertRunsOnRedHat8(module);
    }

    @Test
    void theTarballForMuslSigns() {
        assumeMusl();
        Path module = unpack("client-musl");
        signs(module, "musl-gcc");
        assertThat(Result.of("readelf", "--dynamic", "--version-info", module.toString())
                        .succeeds()
                        .out())
                .containsOnlyOnce("(NEEDED)")
                .contains("[libc.so]")
                .doesNotContain("GLIBC");
    }

    @Test
    void theBuildsForOtherPlatformsAreReproducible() {
        assumeArm64();
        assumeMusl();
        List<Path> first = List.of(
                Packages.deb("client-arm64"),
                Packages.file(".tar.gz", "client-arm64"),
                Packages.file(".tar.gz", "client-musl"));
        Result.of(Packages.command(directory, List.of("--fast", "client-arm64", "client-musl")))
                .succeeds();
        assertThat(first)
                .allSatisfy(file ->
                        assertThat(directory.resolve(file.getFileName())).hasSameBinaryContentAs(file));
    }

    @Test
    void buildsAllPlatformsInOneRunWithAnEmptyCache(@TempDir Path cache) {
        assumeArm64();
        assumeMusl();
        Packages.assumePrograms("x86_64-w64-mingw32-gcc-win32", "zip");
        ProcessBuilder builder = Packages.command(directory, List.of("--fast", "client"));
        builder.environment().put("CRATON_PACKAGE_CACHE", cache.toString());
        assertThat(Result.of(builder).succeeds().out())
                .contains("linux-arm64.tar.gz", "linux-musl-amd64.tar.gz", "windows-amd64.zip");
    }

    private static void assumeArm64() {
        Packages.assumePrograms("aarch64-linux-gnu-gcc");
        assumeTrue(Files.exists(Path.of(ARM64_ROOT, "include/stdio.h")), "libc6-dev-arm64-cross is not installed");
    }

    private static void assumeMusl() {
        Packages.assumePrograms("musl-gcc", "dpkg-source");
    }

    /** Unpacks the tarball of a part, and returns the path of its library. */
    private Path unpack(String part) {
        Path tarball = Packages.file(".tar.gz", part);
        Result.of("tar", "-xf", tarball.toString(), "--strip-components=1", "-C", directory.toString())
                .succeeds();
        assertThat(directory.resolve("libcraton_hsm.so.hmac")).exists();
        return directory.resolve("libcraton_hsm.so");
    }

    private void signs(Path module, String compiler, String... emulator) {
        String program = directory.resolve("sign_anywhere").toString();
        String source = Repository.resolve("ops/packaging/src/test/native/sign_anywhere.c")
                .toString();
        String headers = "-I" + Repository.resolve("pkcs11-gateway/client/target/generated-native");
        Result.of(compiler, "-Wall", "-Werror", headers, "-o", program, source).succeeds();

        Stream<String> command = Stream.of(
                program, module.toString(), cluster.resolve("user.pin").toString());
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of(emulator), command).toList());
        builder.environment().put("CRATON_HSM_CONFIG", cluster + "/www/client.conf");
        assertThat(Result.of(builder).succeeds().out()).contains("signed and verified");
    }
}
