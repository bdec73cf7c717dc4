package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.gateway.GatewayServer;
import io.craton.hsm.gateway.GatewaySettings;
import io.craton.hsm.gateway.InterceptedHsm;
import io.craton.hsm.gateway.Registered;
import io.craton.hsm.gateway.library.NativeTests.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that use p11-kit find our token once two files are installed in the user's configuration. No environment
 * variable is set.
 */
@Tag("full")
final class P11KitIT {
    @TempDir
    private Path home;

    @BeforeEach
    void install() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/p11-kit")), "p11-kit is not installed");
        Path library = Files.copy(NativeTests.LIBRARY, home.resolve("libcraton_hsm.so"));
        write(".config/pkcs11/modules/craton-hsm.module", "module: " + library);
        write(".config/craton-hsm/client.conf", "socket = " + home.resolve("gateway"));
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void write(String name, String line) throws Exception {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }

    @Test
    void showsTheTokenToProgramsWithoutAnyVariable() throws Exception {
        AllowList users = Registered.NOBODY
                .with("local", "all", Registered.ME, "user:65534")
                .list();
        GatewaySettings settings =
                Registered.openGateway(home.resolve("gateway")).withAdmission(AdmissionControl.fixed(users));
        try (GatewayServer _ = GatewayServer.start(settings, InterceptedHsm.withDemoToken())) {
            assertThat(asUser("p11-kit", "list-modules")).contains("craton-hsm: " + home, "token: demo");
            assertThat(asUser("p11tool", "--list-tokens")).contains("token=demo");
        }
    }

    /**
     * p11-kit ignores user configuration for root, so root runs the program as nobody, in the group of the gateway's
     * socket.
     */
    private String asUser(String... program) throws Exception {
        List<String> command = new ArrayList<>(List.of("env", "-i", "HOME=" + home, "PATH=/usr/bin:/bin"));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=0", "--clear-groups"));
        }
        command.addAll(List.of(program));
        Outcome outcome = NativeTests.run(command);
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
