package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.TerraformProvider;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.S3Server;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that manage keys or encrypt data through the AWS API follow their guides, against one node. */
@Tag("own-node")
@Tag("long")
@SuppressWarnings("NullAway.Init")
class AwsProgramsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String SETTINGS = ". etc/craton-hsm/aws.env; ";
    private static final String PROVISIONING = "aws.md#manage-keys-with-terraform-or-ansible";

    /** Beside the guide's key: statements for roles, a multi-Region key, imported material that expires, and a grant. */
    private static final String FURTHER_KEYS = """
            data "aws_iam_policy_document" "roles" {
              source_policy_documents = [data.aws_iam_policy_document.orders.json]
              statement {
                actions   = ["kms:Encrypt", "kms:Decrypt"]
                resources = ["*"]
                principals {
                  type        = "AWS"
                  identifiers = [data.aws_caller_identity.current.arn]
                }
              }
            }
            resource "aws_kms_key" "everywhere" {
              multi_region = true
              policy       = data.aws_iam_policy_document.roles.json
            }
            resource "aws_kms_external_key" "imported" {
              key_material_base64 = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="
              valid_to            = "2100-01-01T00:00:00Z"
            }
            resource "aws_kms_grant" "shop" {
              name              = "shop"
              key_id            = aws_kms_key.orders.key_id
              grantee_principal = data.aws_caller_identity.current.arn
              operations        = ["Encrypt", "Decrypt"]
              constraints {
                encryption_context_equals = { team = "shop" }
              }
            }
            """;

    @TempDir
    static Path root;

    private static TestCluster cluster;
    private static KmsGuides guides;

    @BeforeAll
    static void start() throws IOException {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(1);
        guides = new KmsGuides(cluster, root);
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
    void terraformAppliesWithoutDriftAndDestroys() throws IOException {
        ProgramHost host = new AwsGuides(guides).registered("terraform", CondaProgram.OPENTOFU.path());
        TerraformProvider.AWS.mirrorIn(host.root());
        Guide guide = host.guide(PROVISIONING);
        host.operate("application grant www --token " + cluster.token() + " --key infra-* --allow unwrap");
        Files.writeString(host.root().resolve("further.tf"), FURTHER_KEYS);
        // The form for an application with several tokens.
        host.run("echo AWS_ENDPOINT_URL_KMS+=/aws/" + cluster.token() + " >>etc/craton-hsm/aws.env");

        String policy = "token policy --token " + cluster.token();
        host.operate(policy + " --add-exemption unenforced-aws-policies");
        try {
            assertThat(guide.follow("With Terraform or OpenTofu", PATIENCE)).contains("5 added", "No changes.");
            assertThat(host.run(SETTINGS + "tofu destroy -auto-approve", PATIENCE))
                    .contains("5 destroyed");
        } finally {
            host.operate(policy + " --remove-exemption unenforced-aws-policies");
        }
    }

    @Test
    void ansibleChangesNothingInItsSecondRun() throws IOException {
        ProgramHost.needs("ansible-playbook");
        ProgramHost host = new AwsGuides(guides).registered("ansible");
        Guide guide = host.guide(PROVISIONING);
        Guide narrowed = guide.with(":root\" }", ":role/billing\" }");

        assertThatThrownBy(() -> narrowed.follow("With Ansible")).hasMessageContaining("unenforced-aws-policies");
        assertThat(guide.follow("With Ansible")).contains("changed=1");
        assertThat(guide.follow("With Ansible")).contains("changed=0");
    }

    @Test
    void theEncryptionSdkAndTheS3ClientDecryptWhatTheyEncrypt() throws IOException, InterruptedException {
        ProgramHost.needs("mvn");
        ProgramHost host = new AwsGuides(guides).registered("encryption");
        try (S3Server storage = new S3Server(root.resolve("storage"))) {
            Guide guide = host.guide("aws.md#aws-encryption-sdk-and-s3-encryption-client")
                    .with("example-bucket", storage.bucket().getFileName());
            guide.follow(Guide.SET_UP, PATIENCE);
            assertThat(guide.follow("With the Encryption SDK")).contains("decrypted: order 1001");

            storage.awaitStart();
            host.run(storage.clientSettings("trust.p12"));
            assertThat(guide.follow("With the S3 encryption client")).contains("decrypted: order 1001");
            assertThat(storage.bucket().resolve("order"))
                    .content(StandardCharsets.ISO_8859_1)
                    .isNotEmpty()
                    .doesNotContain("order 1001");
        }
    }
}
