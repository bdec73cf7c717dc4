package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.CondaProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The released files on glibc 2.28, the C library of Red Hat Enterprise Linux 8. */
@Tag("long")
@Tag("own-cluster")
class OldGlibcIT {
    /** The newest versions of symbols that Red Hat Enterprise Linux 8 has. */
    private static final Map<String, String> NEWEST =
            Map.of("GLIBC", "2.28", "GLIBCXX", "3.4.25", "CXXABI", "1.3.11", "GCC", "7.0.0");

    private static final int X86_64 = 62;

    @TempDir
    Path directory;

    @Test
    void noFileNeedsANewerSystemNotEvenInsideAJar() throws IOException {
        List<Path> programs = new ArrayList<>();
        for (String part : List.of("node-tarball", "admin-tarball", "client-tarball", "device")) {
            for (Path file : files(unpack(part))) {
                programs.addAll(file.toString().endsWith(".jar") ? librariesIn(file) : List.of(file));
            }
        }
        programs.removeIf(file -> !isForAmd64(file));

        assertThat(programs.toString()).contains("libjvm", "rocksdb", "Corretto", "bc-fips", "epoll", "craton-load");
        programs.forEach(OldGlibcIT::assertRunsOnRedHat8);
    }

    @Test
    void theLibraryPassesItsWholeTestSuite() throws IOException {
        Path sources = Repository.resolve("pkcs11-gateway/client/src/main/native");
        Path built = Repository.resolve("pkcs11-gateway/client/target/native");
        Path sysroot = loader().getParent().getParent();
        // Some tests change a copy of the library, and write its integrity file themselves.
        Path library =
                Files.copy(unpack("client-tarball").resolve("libcraton_hsm.so"), directory.resolve("released.so"));
        Result.of("flock", built.toString(), "make", "-C", sources.toString(), "fake_gateway", "tls_front")
                .succeeds();
        String compiler =
                "gcc -isystem %1$s/include -L%1$s/lib -Wl,--dynamic-linker=%2$s,--disable-new-dtags,-rpath,%3$s"
                        .formatted(environment(), loader(), libraryPath());
        Result.of(
                        "make",
                        "-sC",
                        sources.toString(),
                        "OUT=" + directory,
                        "SYSROOT=" + sysroot,
                        "CC=" + compiler,
                        "library_test")
                .succeeds();
        String suite = directory + "/test/library_test";
        assertThat(Result.of("env", "LD_TRACE_LOADED_OBJECTS=1", suite).out()).contains(sysroot + "/lib64/libc.so.6");

        Result result = Result.of(suite, library.toString(), built + "/test/fake_gateway");

        System.out.println(result.out());
        assertThat(result.succeeds().out().lines().filter(line -> line.matches("(ok  |skip) .*")))
                .hasSameSizeAs(Result.of(suite, "--list").out().lines().toList());
    }

    /** The device's PKCS#11 module is the released library, connected to the same node. */
    @Test
    void aNodeAndCratonDeviceWorkWithEachOther() throws Exception {
        Path node = unpack("node-tarball");
        useOldGlibc(node.resolve("runtime/bin"));
        TestAuthority authority = TestAuthority.create(directory, "ca");
        authority.issue("board");
        authority.issue("hsm1");
        int port = FreePorts.take();
        Process device = null;
        try {
            shell("""
                    node-tarball/bin/craton home --module $PWD/node-tarball/demo/libcraton_hsm.so prepare 1
                    cat >>home/n1/node.conf <<END
                    devices.board {
                      helper { host = "127.0.0.1", port = %1$d, ca = "$PWD/ca.pem" }
                      helper { certificate = "$PWD/ca-hsm1.pem", private-key = "$PWD/ca-hsm1.key" }
                      arrangement = shared
                    }
                    END
                    node-tarball/bin/craton-hsm demo --nodes 1
                    eval "$(node-tarball/bin/craton-hsm demo env)"
                    printf '%%s\\n' host=127.0.0.1 port=%1$d ca=ca.pem certificate=ca-board.pem private-key=ca-board.key \\
                        clients=hsm1 module=$CRATON_MODULE token=$CRATON_TOKEN pin-file=home/user.pin \\
                        environment.CRATON_HSM_CONFIG=$CRATON_HSM_CONFIG >device.properties
                    """.formatted(port));
            device = new ProcessBuilder(
                            "env",
                            "JAVA_HOME=" + node.resolve("runtime"),
                            unpack("device") + "/bin/craton-device",
                            "--config",
                            directory + "/device.properties")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("device.log").toFile())
                    .start();

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(admin("device list -o json"))
                            .as(Result.text(directory.resolve("device.log")))
                            .contains("\"up\""));
            admin("key generate --token $CRATON_TOKEN --pin-file home/user.pin --type ec --label signing");

            assertThat(mapped(shell("cat home/n1/pid").strip())).contains("rocksdb", "Corretto");
            assertThat(device.descendants().map(helper -> mapped(Long.toString(helper.pid()))))
                    .anyMatch(files -> files.contains("libcraton_hsm.so"));
        } finally {
            if (device != null) {
                device.destroyForcibly();
            }
            shell("node-tarball/bin/craton-hsm demo down");
        }
    }

    /** Fails if the program or library needs a version of a symbol that the system lacks. */
    static void assertRunsOnRedHat8(Path file) {
        Pattern.compile("Name: (GLIBC|GLIBCXX|CXXABI|GCC)_(\\S+) +Flags")
                .matcher(Result.of("readelf", "--version-info", file.toString())
                        .succeeds()
                        .out())
                .results()
                .forEach(needed -> assertThat(
                                Arrays.compare(numbers(needed.group(2)), numbers(NEWEST.get(needed.group(1)))))
                        .as("%s needs %s", file, needed.group())
                        .isNotPositive());
    }

    private static int[] numbers(@Nullable String version) {
        assertThat(version).matches("[0-9.]+");
        return Stream.of(String.valueOf(version).split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** The JVM looks for its files next to the running program, so the loader has to be in the same directory. */
    private static void useOldGlibc(Path bin) throws IOException {
        Files.copy(loader(), bin.resolve("loader"));
        Files.move(bin.resolve("java"), bin.resolve("real-java"));
        Files.writeString(
                bin.resolve("java"),
                "#!/bin/sh\nexec %1$s/loader --library-path %2$s %1$s/real-java \"$@\"\n"
                        .formatted(bin, libraryPath()));
        Files.setAttribute(bin.resolve("java"), "unix:mode", 0755);
    }

    /** The files that a process has loaded. Fails if one of them is a library of this machine. */
    private String mapped(String pid) {
        String files = shell("cat /proc/" + pid + "/maps");
        assertThat(files).contains("libc-2.28.so").doesNotContainPattern("/x86_64-linux-gnu/.*\\.so");
        return files;
    }

    private static Path loader() {
        return CondaProgram.OLD_GLIBC_LOADER.path();
    }

    private static Path environment() {
        return loader().resolve("../../../..").normalize();
    }

    private static String libraryPath() {
        return loader().getParent() + ":" + environment().resolve("lib");
    }

    private String admin(String arguments) {
        return shell("eval \"$(node-tarball/bin/craton-hsm demo env)\"; node-tarball/bin/craton-admin " + arguments);
    }

    private String shell(String script) {
        String prologue = "export CRATON_HOME=$PWD/home CRATON_NODE_JAVA_OPTS=" + NodeService.JAVA_OPTIONS + "\n";
        return Result.of(new ProcessBuilder("bash", "-ec", prologue + script).directory(directory.toFile()))
                .succeeds()
                .out();
    }

    private Path unpack(String part) throws IOException {
        Path target = Files.createDirectory(directory.resolve(part));
        Result.of(
                        "tar",
                        "-xf",
                        Packages.file(".tar.gz", part).toString(),
                        "--strip-components=1",
                        "-C",
                        target.toString())
                .succeeds();
        return target;
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private List<Path> librariesIn(Path jar) throws IOException {
        List<Path> libraries = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(it -> it.getName().contains(".so")).toList()) {
                Path copy = Files.createTempFile(directory, entry.getName().replace('/', '-'), "");
                libraries.add(Files.write(copy, zip.getInputStream(entry).readAllBytes()));
            }
        }
        return libraries;
    }

    private static boolean isForAmd64(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] header = in.readNBytes(20);
            return header.length == 20 && header[0] == 0x7f && header[1] == 'E' && header[18] == X86_64;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
