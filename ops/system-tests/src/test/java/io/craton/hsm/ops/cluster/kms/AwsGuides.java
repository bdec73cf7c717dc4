package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Sets up the programs of {@code docs/integrate/apis.md}, in the way of {@link KmsGuides}. */
record AwsGuides(KmsGuides guides) {
    private static final String WITH_AWS = "With AWS KMS";

    /** Whatever a client tries, it neither reaches AWS nor finds the credentials of the person who runs the tests. */
    private static final String ISOLATION = """
            unset AWS_PROFILE AWS_SESSION_TOKEN
            export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null HOME=$PWD
            export HTTPS_PROXY=http://127.0.0.1:1 https_proxy=http://127.0.0.1:1 NO_PROXY=%1$s no_proxy=%1$s
            """.formatted(KmsGuides.PROXY_HOST);

    Request commandLine() throws IOException {
        Guide guide = registered("aws-cli", CondaProgram.AWS.path()).guide("aws.md#aws-cli");
        guide.follow(Guide.SET_UP);
        assertThat(guide.follow("Import a key")).containsSubsequence("PendingImport", "\"KeyState\": \"Enabled\"");
        return KmsGuides.check(guide, "\"SignatureValid\": true");
    }

    Request boto3() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/boto3")), "python3-boto3 is not installed");
        Guide guide = registered("aws-boto3").guide("aws.md#boto3");
        guide.follow(Guide.SET_UP);
        new AwsExceptions(guide.host(), guides.address(), "boto").assertInBoto3();
        return KmsGuides.check(guide, "decrypted: order 1001");
    }

    Request java() throws IOException {
        Guide guide = registered("aws-java").guide("aws.md#aws-sdk-for-java");
        KmsGuides.linkJars(
                guide.host(),
                jar -> jar.toString()
                        .matches(".*/(software/amazon/(awssdk|eventstream)|reactive-streams|slf4j-api)/.*"));
        guide.follow(Guide.SET_UP);
        new AwsExceptions(guide.host(), guides.address(), "sdk").assertInJava();
        return KmsGuides.check(guide, "decrypted: order 1001");
    }

    Request sops() throws IOException {
        Guide guide = section("sops", CondaProgram.SOPS);
        assertThat(guide.follow(WITH_AWS)).contains("app: shop").doesNotContain("correct horse");
        return check(guide, "password: correct horse");
    }

    Request cosign() throws IOException {
        Guide guide = section("cosign", CondaProgram.COSIGN);
        guide.follow(WITH_AWS);
        return check(guide, "Verified OK");
    }

    Request openTofu() throws IOException {
        Guide guide = section("opentofu", CondaProgram.OPENTOFU);
        guide.follow(WITH_AWS);
        assertThat(guide.host().root().resolve("terraform.tfstate"))
                .content()
                .contains("key_provider.aws_kms")
                .doesNotContain("correct horse");
        return check(guide, "correct horse");
    }

    Request vaultServer() throws IOException {
        Guide guide =
                guides.addressed(section("vault-unseal", CondaProgram.VAULT)).with("8300", FreePorts.take());
        GuideServer vault = GuideServer.started(guide, 0, () -> guide.start(WITH_AWS));
        KmsGuides.awaitServer(guide.host(), vault.process(), () -> guide.follow("Initialise Vault"));
        return KmsGuides.restarting(vault, KmsGuides.check(guide, "awskms", "Sealed                   false"));
    }

    Request externalKeyStore() throws IOException {
        Guide guide = registered("aws-xks").guide("external-keys.md#aws-external-key-store-xks");
        Request check = KmsGuides.check(guide, "ekmFleetDetails", "\"ENABLED\"", "{\"plaintext\":\"aGVsbG8=\"}");
        String disable = guide.adminCommands("Take the key away").getFirst();
        guide.host().operate(disable);
        assertThatThrownBy(check::send).hasMessageContainingAll("\"DISABLED\"", "error: 400");
        guide.host().operate(disable.replace("disable", "enable"));
        return check;
    }

    /** A guide of a program that has several interfaces, with the keys and grants of its section on AWS. */
    private Guide section(String name, CondaProgram program) throws IOException {
        Guide guide = Guide.read(registered("aws-" + name, program.path()), name + ".md");
        for (String command : guide.adminCommands(WITH_AWS)) {
            guide.host().operate(command);
        }
        return guide;
    }

    ProgramHost registered(String application, Path... programs) throws IOException {
        ProgramHost host =
                guides.registered("apis.md#programs-written-for-aws-kms", Guide.SET_UP, application, programs);
        Files.writeString(host.root().resolve("etc/craton-hsm/aws.env"), ISOLATION, StandardOpenOption.APPEND);
        return host;
    }

    private static Request check(Guide guide, String expected) {
        return () -> assertThat(guide.follow("Check with AWS KMS")).contains(expected);
    }
}
