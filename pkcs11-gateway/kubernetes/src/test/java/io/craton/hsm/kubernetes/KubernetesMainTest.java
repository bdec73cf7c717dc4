package io.craton.hsm.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.kubernetes.wire.CSIDriverProviderGrpc;
import io.grpc.BindableService;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesMainTest {
    private static final BindableService SERVICE = new CSIDriverProviderGrpc.CSIDriverProviderImplBase() {};

    @TempDir
    Path directory;

    @Test
    void replacesOnlyAStaleSocketAndKeepsItPrivate() throws IOException {
        Path socket = directory.resolve("s");
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(socket))
                .close();

        try (SocketServer _ = new SocketServer(socket, SERVICE)) {
            assertThatThrownBy(() -> new SocketServer(socket, SERVICE)).hasMessageContaining("another process");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                    .isEqualTo("rw-------");
        }
        assertThat(socket).doesNotExist();

        Files.writeString(socket, "data");
        assertThatThrownBy(() -> new SocketServer(socket, SERVICE)).hasMessageContaining("not a socket");
        assertThat(socket).hasContent("data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csi-provider --ca c                                               | --endpoint
            csi-provider --ca c --endpoint hsm1                                  | needs HOST:PORT
            csi-provider --ca c --endpoint http://hsm1:1                         | needs HOST:PORT
            csi-provider --ca missing.pem --endpoint https://a:1,[::1]:2         | missing.pem
            csi-provider --ca c --endpoint a:1 --api-token-file t                | Unknown option
            kms-plugin --ca c --endpoint a:1 --token t --private-key k            | give either
            token-signer --ca c --endpoint a:1 --token t --api-token-file hunter | cannot be read
            """)
    void explainsWrongSettings(String arguments, String reason) {
        StringWriter errors = new StringWriter();

        int exitCode =
                KubernetesMain.commandLine().setErr(new PrintWriter(errors)).execute(arguments.split(" "));

        assertThat(exitCode).isEqualTo(2);
        assertThat(errors.toString().lines().findFirst().orElseThrow())
                .contains(reason)
                .doesNotContain("hunter");
    }
}
