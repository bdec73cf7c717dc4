package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters that know each other only by the certificates of their attestation keys. */
@Tag("long")
@Tag("own-cluster")
@Timeout(900)
class KeyTransferIT {
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private record Side(TestCluster cluster, AdminProgram admin, Path folder) {
        static Side of(TestCluster cluster, Path folder) throws IOException {
            Side side = new Side(cluster, AdminProgram.demo(cluster, Files.createDirectory(folder)), folder);
            AttestationIT.awaitLevel(side.admin);
            side.admin.done("attest certify --self-signed");
            Files.writeString(side.authority(), side.admin.done("attest ca"));
            return side;
        }

        Path authority() {
            return folder.resolve("ca.pem");
        }

        String login() {
            return " --token " + cluster.token() + " --pin-file " + cluster.pinFile();
        }

        String inToken(String command) {
            return admin.done(command + login());
        }

        Path save(String command) throws IOException {
            return Files.writeString(Files.createTempFile(folder, "output", ""), inToken(command));
        }
    }

    @Test
    void transfersAKeyToAnAttestedTransportKeyOfAnotherCluster() throws IOException {
        try (TestCluster first = TestCluster.up(1);
                TestCluster second = TestCluster.up(1)) {
            Side source = Side.of(first, directory.resolve("source"));
            Side target = Side.of(second, directory.resolve("target"));
            source.inToken("key generate --type rsa --bits 2048 --label signing --extractable");
            Path certificate = source.save("key self-sign signing --subject CN=signing");
            target.inToken("transfer prepare");
            target.inToken("key generate --type rsa --label ordinary");
            String trust = "transfer trust --token " + first.token() + " --so-pin-file "
                    + first.home().resolve("so.pin") + " --label other --nonce 12345678 --trusted-ca "
                    + target.authority()
                    + " ";

            assertThat(source.admin
                            .run(trust + target.save("key attest ordinary --nonce 12345678"))
                            .err())
                    .contains("transport-key");
            source.admin.done(trust + target.save("key attest transport --nonce 12345678"));
            Path file = source.save("transfer export signing --to other");
            assertThat(target.admin
                            .run("transfer import " + file + " --trusted-ca " + target.authority() + target.login())
                            .err())
                    .contains("cannot be verified");
            target.inToken("transfer import " + file + " --trusted-ca " + source.authority());

            assertThat(certificate).hasContent(target.inToken("key show signing --certificates"));
            Path request = target.save("key csr signing --subject CN=signing");
            second.run(Map.of(), DEADLINE, "openssl", "req", "-verify", "-noout", "-in", request.toString());
            String verify = "attest verify --trusted-ca " + target.authority() + " --public-key " + certificate + " "
                    + target.save("key attest signing");
            assertThat(target.admin.done(verify)).containsPattern("Origin: +imported");
            assertThat(target.admin.run(verify + " --require generated").exitCode())
                    .isEqualTo(ExitCode.FAILED);
            source.inToken("key suspend signing --reason test");
            assertThat(source.admin
                            .run("transfer export signing --to other" + source.login())
                            .err())
                    .contains("must be active");
        }
    }

    @Test
    void keepsTheAttestationKeyWhenTheClusterKeyIsReplaced() throws IOException {
        try (TestCluster cluster = TestCluster.up(1)) {
            Side side = Side.of(cluster, directory.resolve("side"));
            side.inToken("key generate --type aes --label secret");
            side.admin.done("cluster key begin");
            for (String step : List.of("activate", "finish")) {
                await().atMost(DEADLINE)
                        .pollInterval(Duration.ofSeconds(3))
                        .until(() -> side.admin
                                        .run("cluster key " + step + (step.equals("finish") ? " --yes" : ""))
                                        .exitCode()
                                == ExitCode.OK);
            }
            cluster.craton("kill", "n1");
            cluster.craton("start", "n1");
            side.admin.doneWhenAvailable("attest status");

            Path statement = side.save("key attest secret");

            side.admin.done("attest verify --require generated,non-extractable --trusted-ca " + side.authority() + " "
                    + statement);
            cluster.run(
                    Map.of(),
                    DEADLINE,
                    "openssl",
                    "verify",
                    "-CAfile",
                    side.authority().toString(),
                    statement.toString());
        }
    }
}
