package io.craton.hsm.ops.setup.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.setup.SetupMain;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateParsingException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubernetesSecretsTest {
    private static final String CREATE = "kubernetes-secrets --release hsm --namespace keys --host hsm.example.org";

    @TempDir
    Path home;

    @Test
    void scalingKeepsTheExistingKeysAndGivesNewNodesTheSameNames() throws IOException, CertificateParsingException {
        run(0, CREATE);
        List<String> before = Files.readAllLines(files().certificates());
        Files.delete(files().clusterKey());

        run(0, "kubernetes-secrets --replicas 5");

        assertThat(Files.readAllLines(files().certificates()))
                .containsAll(
                        before.stream().filter(line -> !line.contains(".crl:")).toList())
                .anyMatch(line -> line.startsWith("  hsm-4.key: "));
        assertThat(files().clusterKey()).as("the key may have been replaced").doesNotExist();
        try (Cluster cluster = Cluster.open(new Home(home))) {
            assertThat(cluster.certificateOf("hsm-4").getSubjectAlternativeNames())
                    .<Object>extracting(name -> name.get(1))
                    .containsExactlyInAnyOrder(
                            "hsm-4",
                            "hsm-4.hsm-nodes.keys.svc.cluster.local",
                            "hsm.keys.svc",
                            "hsm-admin.keys.svc",
                            "hsm.example.org");
        }
    }

    @Test
    void theFilesArePrivateAndCanBeCreatedAgain() throws IOException {
        run(0, CREATE);
        String key = Files.readString(files().clusterKey());

        run(0, CREATE);

        assertThat(files().clusterKey()).hasContent(key);
        for (Path file : List.of(files().clusterKey(), files().certificates())) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void aRenewalSaysHowToUpdateTheSecrets() throws IOException {
        run(0, CREATE);
        String before = Files.readString(files().certificates());

        assertThat(run(0, "certificate renew --all")).contains("kubernetes-secrets");
        run(0, "kubernetes-secrets");

        assertThat(Files.readString(files().certificates())).isNotEqualTo(before);
    }

    @Test
    void refusesNamesThatTheCertificatesDoNotHave() {
        assertThat(run(2, "kubernetes-secrets")).contains("specify --release and --namespace");
        assertThat(run(1, "kubernetes-secrets --release 1st --namespace keys")).contains("must start with a letter");
        run(0, CREATE);

        assertThat(run(2, "kubernetes-secrets --namespace other")).contains("cannot be changed");
        assertThat(run(2, "kubernetes-secrets --host other.example.org")).contains("cannot be changed");
    }

    private SecretManifests files() {
        return new SecretManifests(new Home(home));
    }

    private String run(int exitCode, String command) {
        String[] arguments = (command + " --home " + home).split(" ", -1);
        StringWriter output = new StringWriter();
        int actual = SetupMain.commandLine(arguments)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }
}
