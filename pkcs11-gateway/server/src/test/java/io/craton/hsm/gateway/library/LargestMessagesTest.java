package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.gateway.GatewayServer;
import io.craton.hsm.gateway.InterceptedHsm;
import io.craton.hsm.gateway.Registered;
import io.craton.hsm.gateway.library.NativeTests.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client library and a node together undo whatever they encrypt, wrap or sign. The cases are in {@code largest_messages.c}. */
@Timeout(240)
final class LargestMessagesTest {
    @TempDir
    private Path directory;

    @Test
    void everyCipherDecryptsItsLargestMessageAndRefusesToEncryptMore() throws Exception {
        assertPasses("ciphers");
    }

    @Test
    void messageFunctionsDecryptMoreThanFitsOneReply() throws Exception {
        assertPasses("messages");
    }

    @Test
    void aLongForgeryGivesNoPlaintext() throws Exception {
        assertPasses("forgeries");
    }

    @Test
    void unwrapsTheLargestSecretKey() throws Exception {
        assertPasses("wrapping");
    }

    @Test
    void verifiesSignaturesOfMoreThanOneRequest() throws Exception {
        assertPasses("signatures");
    }

    @Test
    @Tag("full")
    void aesGcmDecryptsMoreThanANodeWouldBuffer() throws Exception {
        assertPasses("huge");
    }

    private void assertPasses(String trial) throws Exception {
        Path socket = directory.resolve("gateway");
        String program = NativeTests.built("largest_messages").toString();
        Path configuration = Files.writeString(directory.resolve("client.conf"), "socket = " + socket + "\n");
        try (GatewayServer _ = GatewayServer.start(Registered.openGateway(socket), InterceptedHsm.withDemoToken())) {
            assertThat(NativeTests.run(List.of(
                            "env",
                            "CRATON_HSM_CONFIG=" + configuration,
                            program,
                            NativeTests.LIBRARY.toString(),
                            trial)))
                    .isEqualTo(new Outcome(0, ""));
        }
    }
}
