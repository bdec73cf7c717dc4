package io.craton.hsm.cryptoki;

import static io.craton.hsm.cryptoki.TestKeys.PATIENT;
import static io.craton.hsm.cryptoki.TestKeys.assertUnavailable;
import static io.craton.hsm.cryptoki.TestKeys.generatePair;
import static io.craton.hsm.cryptoki.TestKeys.hasEnded;
import static io.craton.hsm.cryptoki.TestKeys.helpers;
import static io.craton.hsm.cryptoki.TestKeys.sign;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.core.TestModule.Fault;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.reader.UnicodeReader;

@Tag("full")
class DeviceServerIT {
    @TempDir
    Path directory;

    private final int port = FreePorts.take();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private TestModule module;
    private TestAuthority authority;
    private String settings;

    @BeforeEach
    void configure() throws Exception {
        module = TestModule.faulty(SoftHsm.create(directory));
        authority = TestAuthority.create(directory, "ca");
        authority.issue("board", "IP:127.0.0.1");
        settings = """
        host = 127.0.0.1
        port = %d
        ca = ca.pem
        certificate = ca-board.pem
        private-key = ca-board.key
        clients = n1, n2
        module = faulty.so
        token = %s
        pin-file = softhsm.pin
        environment.SOFTHSM2_CONF = %s
        timeout-seconds = 60
        """.formatted(port, SoftHsm.LABEL, module.environment().get("SOFTHSM2_CONF"));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private Path file(String changes) throws IOException {
        return Files.writeString(directory.resolve("device.properties"), settings + changes);
    }

    private Process start(String changes) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "--limit-modules=java.base",
                "@" + Repository.resolve("ops/packaging/jvm/base.args"),
                "@" + Repository.resolve("ops/packaging/jvm/device.args"),
                "-cp",
                DeviceProcess.classPath() + ":" + DeviceProcess.jar(UnicodeReader.class),
                DeviceServer.class.getName(),
                "--config",
                file(changes).toString());
        builder.environment().put("PASSWORD", "of the parent");
        Process server = builder.redirectErrorStream(true).start();
        resources.add(() -> {
            server.destroy();
            server.waitFor();
        });
        assertThat(server.inputReader().readLine()).startsWith("Serving");
        return server;
    }

    private DeviceClient client(String host, TlsFiles files) {
        DeviceTransport transport = new DeviceSettings.Remote(host, port, files, 2, PATIENT).open();
        resources.add(transport);
        return new DeviceClient(transport, PATIENT);
    }

    private DeviceClient client(TlsFiles files) {
        return client("127.0.0.1", files);
    }

    @Test
    void admitsOnlyTheConfiguredClients() throws Exception {
        Path list = Files.copy(authority.revoke(), directory.resolve("current.crl"));
        start("revocation-lists = current.crl");
        for (int i = 0; i <= DeviceServer.MAX_HANDSHAKES; i++) {
            resources.add(new Socket("127.0.0.1", port));
        }
        TlsFiles n1 = authority.issue("n1");
        DeviceClient device = client(n1);
        assertThat(device.describe().token().label()).isEqualTo(SoftHsm.LABEL);

        TlsFiles foreign = TestAuthority.create(directory, "other", "ca").issue("n1");
        assertUnavailable(
                client(new TlsFiles(requireNonNull(n1.authorities()), foreign.certificate(), foreign.privateKey()))
                        ::describe,
                "craton-device at");
        assertUnavailable(client(authority.issue("n3"))::describe, "craton-device at");
        assertUnavailable(client("localhost", n1)::describe, "matching localhost");
        assertUnavailable(() -> device.login("other", new byte[4]), "set in its configuration");

        Files.copy(authority.revoke(n1.certificate()), list, StandardCopyOption.REPLACE_EXISTING);
        await().atMost(PATIENT).untilAsserted(() -> assertUnavailable(device::describe, "craton-device at"));
        assertThat(client(authority.issue("n2")).describe().mechanisms()).isNotEmpty();
    }

    @Test
    void recoversFromACrashAndAHang() throws Exception {
        start("timeout-seconds = 3");
        DeviceClient device = client(authority.issue("n1"));
        await().atMost(PATIENT).ignoreExceptions().until(() -> generatePair(device, "pair").length > 0);
        for (Fault fault : List.of(Fault.CRASH, Fault.HANG)) {
            module.once("C_Sign", fault);
            assertUnavailable(() -> sign(device, "pair"), "craton-device at");
            await().atMost(PATIENT).ignoreExceptions().until(() -> sign(device, "pair").length == 64);
        }
    }

    @Test
    void theHelperEndsWithAKilledParentEvenIfFinalisingHangs() throws Exception {
        Process server = start("");
        DeviceClient device = client(authority.issue("n1"));
        generatePair(device, "pair");
        ProcessHandle helper = helpers(module).getFirst();
        module.once("C_Finalize", Fault.HANG);

        server.destroyForcibly().waitFor();

        await().atMost(PATIENT).until(() -> hasEnded(helper));
        assertThat(module.isPending("C_Finalize")).isFalse();
        start("");
        assertThat(sign(device, "pair"))
                .as("with a stale connection in the pool")
                .hasSize(64);
    }

    @Test
    void theHelperInheritsNoSecrets() throws Exception {
        start("");
        client(authority.issue("n1")).describe();
        Path process = Path.of("/proc/" + helpers(module).getFirst().pid());

        assertThat(process.resolve("cmdline")).content().doesNotContain(SoftHsm.PIN);
        String environment;
        try {
            environment = Files.readString(process.resolve("environ"));
        } catch (IOException e) {
            environment = "";
        }
        assumeTrue(!environment.isEmpty(), "needs the right to trace any process");
        assertThat(environment).contains("SOFTHSM2_CONF=").doesNotContain("PASSWORD", SoftHsm.PIN);
    }

    @Test
    void namesAWrongSetting() throws IOException {
        Files.setPosixFilePermissions(authority.certificate(), PosixFilePermissions.fromString("rw-r--r--"));
        for (String line : List.of(
                "clients =",
                "port = 0",
                "sessions = 65",
                "profile = x",
                "key-slots = ec:1:0-256",
                "pin-file = ca.pem",
                "colour = red")) {
            assertThatThrownBy(() -> ServerSettings.read(file(line)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(line.substring(0, line.indexOf(' ')));
        }
    }
}
