package io.craton.hsm.ops.cluster.kms;

import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.oasis.CasePlayer;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("cluster")
@Tag("full")
@Timeout(600)
class KmipVectorsIT {
    @Test
    void aRunningNodePassesTheTestCasesOfOasis() throws IOException {
        List<Path> cases = CasePlayer.cases();
        TestCluster cluster = TestCluster.shared().withOwnToken("kmip-cases");
        Path files = KmsApplication.create(cluster, "kmip-cases").certificate();
        SSLContext tls = TestAuthority.foreign(
                        new TlsFiles(cluster.caFile(), files.resolve("client.pem"), files.resolve("client.key")))
                .context();

        try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", cluster.kmipPort("n1"))) {
            socket.setSoTimeout(60_000);
            CasePlayer.check(cases, KmipClient.of(socket), "a running node");
        }
    }
}
