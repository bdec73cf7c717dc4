package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import io.craton.hsm.raft.storage.Founding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/concepts/stateful-signatures.md, and what happens to its key in a restart, a recovery and a restore. */
@Tag("own-cluster")
@Tag("long")
class StatefulSignaturesIT {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final String EXHAUSTED = "0x203";

    @TempDir
    private Path directory;

    @Test
    void aKeySurvivesARestartButNeverSignsAfterARecoveryOrARestore() throws Exception {
        try (TestCluster cluster = TestCluster.up(1);
                ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            runPage(cluster);
            assertThat(verifiedLeaf()).isZero();
            ApiClient.Reply made = api.post("/api/v1/backups", "{}");
            assertThat(made.status()).as(made.body()).isEqualTo(201);
            Path backup = Files.copy(Path.of(made.at("/file").asText()), directory.resolve("backup"));
            String configuration = DisasterIT.configuration(cluster, "n1");

            cluster.craton("kill", "n1");
            cluster.craton("start", "n1");
            sign(cluster);
            assertThat(verifiedLeaf()).isPositive();

            cluster.craton("kill", "n1");
            DisasterIT.rename(cluster, "n1", "recovered");
            cluster.craton("recover", "--config", configuration, "--accept-loss");
            cluster.craton("start", "n1");
            assertThatThrownBy(() -> sign(cluster)).hasMessageContaining(EXHAUSTED);

            cluster.craton("kill", "n1");
            Files.move(cluster.home().resolve("n1/data"), cluster.home().resolve("n1/lost"));
            Founding.order(cluster.home().resolve("n1/data/raft"));
            DisasterIT.rename(cluster, "n1", "restored");
            cluster.craton("restore", "--config", configuration, backup.toString());
            cluster.craton("start", "n1");
            assertThatThrownBy(() -> sign(cluster)).hasMessageContaining(EXHAUSTED);
        }
    }

    private void runPage(TestCluster cluster) throws IOException {
        Files.createSymbolicLink(directory.resolve("bin"), Repository.resolve("bin"));
        Files.writeString(directory.resolve("image.bin"), "firmware");
        String script = Pattern.compile("(?s)```\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/concepts/stateful-signatures.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        String output = cluster.run(
                Map.of(
                        "CRATON_HOME",
                        cluster.home().toString(),
                        "CRATON_ADMIN_CONFIG",
                        directory.resolve("shell.conf").toString()),
                DEADLINE,
                "bash",
                "-ec",
                "cd '" + directory + "'\n" + script);
        assertThat(output).contains("HSS H10/W4+H10/W4", "one-time keys");
    }

    private void sign(TestCluster cluster) throws IOException {
        ClientCommand.pkcs11Tool(cluster, "--sign", "--mechanism", "0x4033", "--id", "f1")
                .and("--input-file", directory.resolve("image.bin"), "--output-file", directory.resolve("image.sig"))
                .run();
    }

    /** The leaf of the lower tree in the latest signature, which the JDK verifies with the exported public key. */
    private int verifiedLeaf() throws IOException, GeneralSecurityException {
        String pem = Files.readString(directory.resolve("firmware.pub"));
        byte[] info = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
        byte[] signature = Files.readAllBytes(directory.resolve("image.sig"));
        Signature verifier = Signature.getInstance("HSS/LMS");
        verifier.initVerify(KeyFactory.getInstance("HSS/LMS").generatePublic(new X509EncodedKeySpec(info)));
        verifier.update(Files.readAllBytes(directory.resolve("image.bin")));
        assertThat(verifier.verify(signature)).isTrue();
        int lmsSignatureBytes = 2508;
        return ByteBuffer.wrap(signature).getInt(signature.length - lmsSignatureBytes);
    }
}
