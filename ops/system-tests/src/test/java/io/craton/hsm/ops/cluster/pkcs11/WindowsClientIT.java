package io.craton.hsm.ops.cluster.pkcs11;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client for Windows as it is packaged, under wine and against three nodes. */
@Tag("faults")
@Tag("full")
class WindowsClientIT {
    private static final String APPLICATION = "windows";
    private static final String SUCCESS = "0x00000000\n";
    private static final String NTE_PERM = "0x80090010\n";

    @TempDir
    static Path directory;

    private static TestCluster cluster;
    private static AdminProgram admin;
    private static WindowsMachine windows;

    @BeforeAll
    static void install() throws IOException {
        windows = WindowsMachine.create(TestCluster.shared(), directory);
        cluster = TestCluster.shared().withOwnToken(APPLICATION);
        admin = AdminProgram.demo(cluster, directory);
        cluster.onboardRemote(APPLICATION, "use,create,destroy");
        NativeProgram.compileForWindows("cng", directory, "-municode");
        Files.copy(cluster.pinFile(), directory.resolve("user.pin"));
        openSsl("prepare");
    }

    @BeforeEach
    void configure() throws IOException {
        copyFilesOf(APPLICATION);
        Files.deleteIfExists(windows.configuration("cng.pin"));
        Files.setPosixFilePermissions(windows.configuration(""), PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @AfterAll
    static void stop() {
        if (windows != null) {
            windows.close();
        }
    }

    private static void copyFilesOf(String application) throws IOException {
        for (String name : List.of("client.conf", "ca.pem", "client.pem", "client.key")) {
            Path copy = windows.configuration(name);
            Files.copy(cluster.applicationFiles(application).resolve(name), copy, REPLACE_EXISTING);
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private static void openSsl(String... arguments) {
        String script = NativeProgram.SOURCES.resolve("cng/openssl.sh").toString();
        Shell.run(Stream.concat(Stream.of(script, directory.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static String key(String command) {
        return admin.done("key %s --token %s --pin-file %s".formatted(command, cluster.token(), cluster.pinFile()));
    }

    private static void savePublicKey(String label) throws IOException {
        Files.writeString(directory.resolve(label + ".pem"), key("public-key " + label));
    }

    private static String provider(String... arguments) {
        return windows.run(
                0,
                Stream.concat(Stream.of("cng.exe", WindowsMachine.PROGRAMS), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static void storePin() throws IOException {
        assertThat(windows.shell(0, "craton-cng set-pin < user.pin"))
                .contains("Stored the PIN of the token " + cluster.token());
    }

    @Test
    void theLibraryConformsToTheStandard() throws IOException {
        int slot = cluster.takeSlot();
        cluster.onboardRemote("windows-conformance", "--slot " + slot, "use,export,create,destroy,lifecycle,so");
        // It renames its token, which needs a grant for all tokens.
        AdminProgram.demo(cluster, directory)
                .done("application grant windows-conformance --grant \"slot=all keys=all allow=so\"");
        copyFilesOf("windows-conformance");
        NativeProgram.compileForWindows("conformance", directory);

        ConformanceIT.assertConforms(
                windows.command("conformance.exe", WindowsMachine.PROGRAMS + "\\craton_hsm.dll"),
                cluster,
                slot,
                directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void signingSurvivesTheLossOfItsNodeWithTheSameHandles(String signal) throws IOException {
        String leader = cluster.leader();
        Path file = windows.configuration("client.conf");
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        List<String> sockets =
                lines.stream().filter(line -> line.startsWith("socket")).toList();
        Collections.swap(
                lines,
                lines.indexOf(sockets.getFirst()),
                lines.indexOf(sockets.get(cluster.nodes().indexOf(leader))));
        lines.add("log = C:\\" + signal + ".log");
        Files.write(file, lines);

        try (RunningProgram loop =
                RunningProgram.start(windows.command("cng.exe", WindowsMachine.PROGRAMS, "loop", "loop"), directory)) {
            loop.awaitLine("signed", 2);
            cluster.signal(leader, signal);
            loop.awaitLine("signed", loop.count("signed") + 3);
            loop.finish(0);
        }
        assertThat(windows.file(signal + ".log")).content().contains("; switching to tls://");
    }

    @Test
    void windowsAndOpenSslAcceptWhatTheProviderComputes() throws IOException {
        provider("functions");

        for (String label : List.of("rsa", "p256", "p384", "p521")) {
            savePublicKey(label);
        }
        openSsl("check");
        assertThat(key("list --objects")).doesNotContain("imported", "blob", "ecdh", "Schl");
    }

    @Test
    void theProviderRefusesWrongArgumentsWithTheDocumentedCodes() {
        assertThat(provider("arguments")).isEmpty();
    }

    @Test
    void repeatingAWrongPinDoesNotLockTheApplicationOut() throws IOException {
        key("generate --type ec --label pins");

        assertThat(provider("pins")).isEmpty();
        assertThat(windows.shell(1, "craton-cng test")).contains("run craton-cng set-pin");
        assertThat(windows.shell(1, "craton-cng set-pin < message")).contains("the PIN is wrong");
        assertThat(windows.configuration("cng.pin")).doesNotExist();
        storePin();
        assertThat(windows.shell(0, "craton-cng test")).contains("ECDSA_P256  pins");
        assertThat(windows.configuration("cng.pin"))
                .content(ISO_8859_1)
                .doesNotContain(Files.readString(cluster.pinFile()).strip());
    }

    @Test
    void aLinkedCertificateKeepsItsKeyAcrossARotation() throws IOException {
        key("generate --type ec --label site");
        key("self-sign site --subject CN=first.example.org");
        savePublicKey("site");
        storePin();
        assertThat(windows.shell(0, "craton-cng link"))
                .containsPattern("\\p{XDigit}{40}  first.example.org  \\(key site\\)");

        key("rotate site --stage");
        key("self-sign site.v2 --subject CN=second.example.org");
        assertThat(windows.shell(0, "craton-cng link")).contains("second.example.org  (key site.v2)");
        key("rotation complete site --overlap 1d --yes");

        assertThat(provider("linked", "first.example.org")).isEqualTo(SUCCESS);
        openSsl("ecdsa", "site.pem", "signature.bin", "32");
        savePublicKey("site");
        assertThat(provider("sign", "site")).isEqualTo(SUCCESS);
        openSsl("ecdsa", "site.pem", "signature.bin", "32");
        assertThat(provider("linked", "second.example.org")).isEqualTo(SUCCESS);
        openSsl("ecdsa", "site.pem", "signature.bin", "32");
        key("suspend site --reason test");
        assertThat(provider("linked", "second.example.org")).isEqualTo(NTE_PERM);
    }

    @Test
    void anOverwriteWithoutTheRightToDestroyChangesNothing() throws IOException {
        cluster.onboardRemote("windows-creator", "use,create");
        copyFilesOf("windows-creator");
        storePin();
        assertThat(provider("overwrite", "kept")).isEqualTo(SUCCESS);
        savePublicKey("kept");

        assertThat(provider("overwrite", "kept")).isEqualTo(NTE_PERM);

        assertThat(provider("sign", "kept")).isEqualTo(SUCCESS);
        openSsl("ecdsa", "kept.pem", "signature.bin", "32");
    }

    @ParameterizedTest
    @CsvSource({
        "client.key, rw-r--r--, may read it",
        "cng.pin, rw-r--r--, may read it",
        "ca.pem, rw-rw-rw-, may change it",
        "client.conf, rw-rw-rw-, may change it",
        "'', rwxrwxrwx, may change it or its directory"
    })
    void refusesFilesThatAllUsersCanReadOrChange(String name, String mode, String reason) throws IOException {
        storePin();
        Files.setPosixFilePermissions(windows.configuration(name), PosixFilePermissions.fromString(mode));

        assertThat(windows.shell(1, "craton-cng test"))
                .contains(name + " is not used: a group such as Users " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"craton_hsm.dll", "craton_ksp.dll"})
    void refusesAChangedFile(String name) throws IOException {
        Path file = windows.file("Program Files/Craton").resolve(name);
        byte[] original = Files.readAllBytes(file);
        try {
            Files.write(file, new byte[1], StandardOpenOption.APPEND);
            assertThat(windows.shell(1, "craton-cng register")).contains(name + " does not match its .hmac file");
            assertThat(provider("sign", "any"))
                    .endsWith(name + " does not match its .hmac file; reinstall the library\n0x8009001d\n");
        } finally {
            Files.write(file, original);
        }
    }

    /** The functions of wine that register a provider do nothing, so this shows only what happens to the files. */
    @Test
    void registeringInstallsAWorkingCopyAndUnregisteringRemovesIt() throws IOException {
        key("generate --type ec --label registered");
        storePin();
        windows.shell(0, "craton-cng register");
        windows.shell(0, "craton-cng register");
        assertThat(windows.run(0, "cng.exe", "C:\\windows\\system32", "sign", "registered"))
                .isEqualTo(SUCCESS);

        windows.shell(0, "craton-cng unregister");
        assertThat(windows.file("windows/system32")).isDirectoryNotContaining("glob:**/craton*");
    }

    @Test
    void theJdkForWindowsSignsAJarAsTheGuideSays() throws IOException {
        Path jdk = CondaProgram.WINDOWS_KEYTOOL.path().getParent();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(directory.resolve("program.jar")))) {
            jar.putNextEntry(new JarEntry("empty"));
        }
        String guide = Files.readString(Repository.resolve("docs/integrate/windows-java.md"));
        // The provider SUN gathers entropy with a function for network adapters that wine lacks.
        Files.writeString(
                directory.resolve("wine.security"), "security.provider.1=SunMSCAPI\nsecurity.provider.12=SUN\n");
        String setup =
                "set PATH=%PATH%;Z:" + jdk + "\r\nset JAVA_TOOL_OPTIONS=-Djava.security.properties=wine.security\r\n";
        StringBuilder output = new StringBuilder();

        for (String command : Pattern.compile("(?s)```bat\n(.*?)\n```")
                .matcher(guide)
                .results()
                .map(it -> it.group(1).replace("^\n", ""))
                .flatMap(String::lines)
                .toList()) {
            output.append(windows.shell(0, setup + command));
        }

        assertThat(output).contains("jar signed.", "jar verified.");
        assertThat(key("list")).contains("publisher");
    }
}
