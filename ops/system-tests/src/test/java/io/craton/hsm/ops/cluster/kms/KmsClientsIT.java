package io.craton.hsm.ops.cluster.kms;

import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;

/** The real clients of the KMS listener. */
@Tag("own-cluster")
@Tag("full")
class KmsClientsIT extends ClientsBehindHaproxy {
    @Override
    Stream<DynamicTest> programs(TestCluster cluster, KmsGuides guides) throws IOException {
        guides.startHaproxy();
        AzureGuides azure = new AzureGuides(cluster, guides);
        AwsGuides aws = new AwsGuides(guides);
        return Stream.of(
                follows("vault command", guides::vaultCommand),
                follows("Vault server", guides::vaultServer),
                follows("SOPS", guides::sops),
                follows("cosign", guides::cosign),
                follows("OpenTofu", guides::openTofu),
                follows("hvac", guides::hvac),
                follows("Spring Vault", guides::springVault),
                follows("MariaDB", guides::mariaDb),
                follows("grpcurl", guides::grpcurl),
                follows("curl", guides::curl),
                follows("AWS CLI", aws::commandLine),
                follows("AWS SDK for Python", aws::boto3),
                follows("AWS SDK for Java", aws::java),
                follows("SOPS with AWS", aws::sops),
                follows("cosign with AWS", aws::cosign),
                follows("OpenTofu with AWS", aws::openTofu),
                follows("Vault server with AWS", aws::vaultServer),
                follows("AWS XKS", aws::externalKeyStore),
                follows("Azure SDK for Java", azure::java),
                follows("Azure SDK for JavaScript", azure::javaScript),
                follows("SOPS with Azure", azure::sops),
                follows("cosign with Azure", azure::cosign),
                follows("Vault server with Azure", azure::vaultServer),
                follows("Azure EKM", azure::ekm));
    }

    @Override
    Map<String, Request> furtherChecks(KmsGuides guides) throws IOException {
        return guides.streams().series();
    }
}
