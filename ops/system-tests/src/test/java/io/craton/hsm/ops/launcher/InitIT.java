package io.craton.hsm.ops.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files generated for a multi-machine cluster. The fault runs show that nodes work with them. */
@Tag("full")
class InitIT {
    @TempDir
    Path directory;

    @Test
    void createsWhatEachNodeAcceptsAndNothingTwice() throws IOException, InterruptedException {
        Commands commands = new Commands(directory.resolve("c"));
        String said = commands.craton("init", "192.0.2.11", "192.0.2.12", "n3.example.org")
                .succeeds()
                .out();
        assertThat(said).contains("192.0.2.12: " + commands.home().resolve("n2"), "craton-hsm install --new-cluster");
        for (String node : List.of("n1", "n2", "n3")) {
            Path configuration = commands.home().resolve(node).resolve("node.conf");
            assertThat(Files.readString(configuration)).contains("host = n3.example.org, raft-port = 7101");
            // This machine does not have the directory for the sockets of an installed node.
            Files.writeString(
                    configuration, "gateway.socket = g.sock\nstatus.socket = s.sock\n", StandardOpenOption.APPEND);
            commands.craton("node", "--config", configuration.toString(), "--check")
                    .succeeds();
        }
        assertThat(commands.craton("init", "192.0.2.11", "192.0.2.12", "192.0.2.13")
                        .fails(1)
                        .err())
                .contains("a cluster already exists in");
        assertThat(commands.craton("up").fails(1).err()).contains("run on separate machines");
        assertThat(commands.craton("env").succeeds().out().replace("\\,", ","))
                .contains(
                        "=https://192.0.2.11:7103,https://192.0.2.12:7103,https://n3.example.org:7103\n",
                        "CRATON_ADMIN_KEY=" + commands.home().resolve("operators/cluster-admin.key"))
                .doesNotContain("127.0.0.1", "user.pin", "client.conf");
    }

    @Test
    void revokesEveryCertificateThatWasIssuedToAName() throws Exception {
        Commands commands = new Commands(directory.resolve("c"));
        commands.craton("init", "192.0.2.11", "192.0.2.12", "192.0.2.13").succeeds();
        Path operators = commands.home().resolve("operators");
        X509Certificate first = issued(commands, "web");
        X509Certificate renewed = issued(commands, "web");
        X509Certificate other = issued(commands, "web2");
        commands.craton("operator-certificate", "--revoke", "web").succeeds();
        X509CRL list = list(operators.resolve("operators.crl"));
        assertThat(first).isNotEqualTo(renewed);
        assertThat(list.isRevoked(first)).isTrue();
        assertThat(list.isRevoked(renewed)).isTrue();
        assertThat(list.isRevoked(other)).isFalse();

        commands.craton("operator-certificate", "--revoke", "cluster-admin").succeeds();
        X509CRL formerOperators = list(operators.resolve("operators.crl"));
        assertThat(formerOperators.isRevoked(PemFiles.certificates(operators.resolve("cluster-admin.pem"))
                        .getFirst()))
                .isTrue();
        assertThat(formerOperators.isRevoked(
                        PemFiles.certificates(operators.resolve("auditor.pem")).getFirst()))
                .isFalse();

        Path node = commands.home().resolve("n1/node.pem");
        X509Certificate former = PemFiles.certificates(node).getFirst();
        commands.craton("certificate", "renew", "n1").succeeds();
        commands.craton("certificate", "revoke", "n1").succeeds();
        X509CRL nodes = list(commands.home().resolve("ca/ca.crl"));
        assertThat(nodes.isRevoked(former)).isTrue();
        assertThat(nodes.isRevoked(PemFiles.certificates(node).getFirst())).isFalse();
    }

    private static X509Certificate issued(Commands commands, String operator) throws Exception {
        commands.craton("operator-certificate", "--roles", "viewer", operator).succeeds();
        return PemFiles.certificates(commands.home().resolve("operators/" + operator + ".pem"))
                .getFirst();
    }

    private static X509CRL list(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
        }
    }

    @Test
    void refusesHostsThatNoOtherMachineReachesAndCountsThatHaveNoMajority() throws IOException, InterruptedException {
        Commands commands = new Commands(directory.resolve("c"));
        assertThat(commands.craton("init", "192.0.2.11", "192.0.2.12").fails(2).err())
                .contains("three or five hosts, not 2");
        assertThat(commands.craton("init", "a", "b", "127.0.0.1").fails(2).err())
                .contains("127.0.0.1 is not an address or host name that other machines can reach");
        assertThat(commands.craton("init", "a", "b", "a").fails(2).err()).contains("listed twice");
        assertThat(commands.craton("init", "a", "b", "c; rm").fails(2).err()).contains("is not an address");
        assertThat(commands.home().resolve("cluster.name")).doesNotExist();
    }
}
