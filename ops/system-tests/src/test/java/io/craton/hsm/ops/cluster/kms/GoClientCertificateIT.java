package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** grpcurl leaves it to Go's TLS whether to send a client certificate, as OpenBao, Rook and ceph-csi do. */
@Tag("full")
@Tag("cluster")
class GoClientCertificateIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aGoProgramSignsInWithTheCertificateFromOnboarding(@TempDir Path directory) {
        String grpcurl = CondaProgram.GRPCURL.path().toString();
        TestCluster cluster = TestCluster.shared().withOwnToken("go");
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        Path files = directory.resolve("files");
        admin.done("token unattended on --yes --token " + cluster.token() + " --pin-file " + cluster.pinFile());
        admin.done("application onboard go-program --for kmip,native --token " + cluster.token() + " --out " + files);

        String keys = cluster.run(
                Map.of(),
                PATIENCE,
                grpcurl,
                "-cacert=" + files.resolve("ca.pem"),
                "-cert=" + files.resolve("client.pem"),
                "-key=" + files.resolve("client.key"),
                "-d={\"token\": \"" + cluster.token() + "\"}",
                URI.create(cluster.kmsUrl("n1")).getAuthority(),
                "craton.kms.v1.Kms/ListKeys");

        assertThat(keys).startsWith("{");
        admin.done("application revoke go-program --yes");
    }
}
