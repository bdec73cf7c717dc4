package io.craton.hsm.ops.cluster.kms;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified clients of the Key Vault API that use certificates, with one node. Python's SDK takes 500 MB. */
@Tag("own-cluster")
@Tag("long")
class AzureProgramsIT {
    @TempDir
    static Path root;

    private static TestCluster cluster;
    private static KmsGuides guides;
    private static AzureGuides azure;

    @BeforeAll
    static void start() throws IOException {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(1);
        guides = new KmsGuides(cluster, root);
        azure = new AzureGuides(cluster, guides);
        guides.startHaproxy();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (guides != null) {
            guides.stop();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void thePythonSdkUsesKeysSecretsAndCertificates() throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/lib/python3/dist-packages/azure/keyvault")),
                "python3-azure is not installed");
        Guide guide = azure.host("azure-python").guide("azure.md#azure-sdk-for-python");
        guide.follow(SET_UP);

        assertThat(guide.follow(CHECK)).contains(AzureGuides.OUTPUT);
        assertThat(guide.host().run("""
                . etc/craton-hsm/azure.env
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=issuer -keyout issuer.key -out issuer.pem
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=www -keyout www.key -out www.pem \\
                    -CA issuer.pem -CAkey issuer.key
                /usr/bin/python3 %s/checks.py
                """.formatted(AzureGuides.CHECKS))).contains("all checks passed");
        azure.runAsDemo(guide, "/usr/bin/python3 reports.py", "ClientAuthenticationError");
    }

    @Test
    void jsignSignsWithAnImportedCertificate() throws IOException {
        ProgramHost.needs("osslsigncode", "objcopy");
        ProgramHost host = azure.host("azure-jsign");
        host.run("""
                ln -s %s .
                echo 'int start(void) { return 0; }' >program.c
                gcc -nostdlib -shared -Wl,-e,start -o program.so program.c
                objcopy -j .text -j .dynamic -j .dynsym -O efi-app-x86_64 program.so program.exe
                """.formatted(Repository.resolve("ops/system-tests/target/test-programs/jsign.jar")));
        Guide guide = host.guide("azure.md#jsign-with-azure-key-vault");
        guide.follow(SET_UP);
        host.grants().keepOnlyUse(guide);

        assertThat(guide.follow(CHECK)).contains("Signature verification: ok");
    }

    /** The HTTP server must pass on what a vault URL with a final slash leads to. */
    @Test
    void acceptsEmptySegmentsInAPath() throws IOException {
        assertThat(azure.host("azure-curl").run("""
                . etc/craton-hsm/azure.env
                curl -sS --cacert "$SSL_CERT_FILE" --oauth2-bearer "$IDENTITY_HEADER" \\
                    "$AZURE_KEYVAULT_URL//secrets//missing?api-version=2016-10-01"
                """)).containsPattern("SecretNotFound|AccessDenied");
    }
}
