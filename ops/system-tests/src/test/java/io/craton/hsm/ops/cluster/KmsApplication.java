package io.craton.hsm.ops.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** An application that has a grant for the token of {@code cluster}, and an API token for the KMS listener. */
public record KmsApplication(TestCluster cluster, String name, String apiToken) {
    private static final String INTERFACES = "native,vault,aws,aws-xks,azure,azure-ekm,kmip";

    /** With all rights on the keys of the token. */
    public static KmsApplication create(TestCluster cluster, String name) {
        return create(cluster, name, "use,export,create,destroy,lifecycle");
    }

    /** Also makes the token unattended. The application may use every interface but PKCS#11. */
    public static KmsApplication create(TestCluster cluster, String name, String rights) {
        AdminProgram admin = admin(cluster);
        if (!admin.json("token show --token " + cluster.token())
                .findPath("unattended")
                .asBoolean()) {
            admin.doneWhenAvailable(
                    "token unattended on --yes --token " + cluster.token() + " --pin-file " + cluster.pinFile());
        }
        try {
            Path files = Files.createTempDirectory(cluster.home(), "kms");
            admin.doneWhenAvailable("application onboard %s --for %s --token %s --all-keys --allow %s --out %s"
                    .formatted(name, INTERFACES, cluster.token(), rights, files));
            return new KmsApplication(
                    cluster, name, Files.readString(files.resolve("api.token")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One that has only PKCS#11, and therefore no API token. */
    public static KmsApplication forPkcs11(TestCluster cluster, String name, String rights) {
        cluster.onboardRemote(name, rights);
        return new KmsApplication(cluster, name, "");
    }

    /** The directory with {@code client.pem} and {@code client.key}, which the first call creates. */
    public Path certificate() {
        Path files = cluster.applicationFiles(name);
        if (!Files.exists(files.resolve("client.pem"))) {
            admin(cluster).done("application certificate " + name + " --out " + files);
        }
        return files;
    }

    private static AdminProgram admin(TestCluster cluster) {
        try {
            return AdminProgram.demo(cluster, Files.createTempDirectory(cluster.home(), "admin"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates an access key, of which it can have two: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. */
    public Map<String, String> accessKey() {
        return admin(cluster)
                .done("application credential create --access-key " + name)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** What Vault's clients need to use {@code node}. */
    public Map<String, String> vaultEnvironment(String node) {
        return Map.of(
                "VAULT_ADDR", cluster.kmsUrl(node),
                "VAULT_TOKEN", apiToken,
                "VAULT_CACERT", cluster.caFile().toString());
    }
}
