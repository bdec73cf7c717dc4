package io.craton.hsm.ops.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;

/** An application that has a grant for the token of {@code cluster}, and an API token for the KMS listener. */
record KmsApplication(TestCluster cluster, String name, String apiToken) {
    /** With all rights on the keys of the token. */
    static KmsApplication create(TestCluster cluster, String name) {
        return create(cluster, name, "use,export,create,destroy,lifecycle");
    }

    /** Also makes the token unattended. The application has the credential {@code cn:NAME} too. */
    static KmsApplication create(TestCluster cluster, String name, String rights) {
        AdminProgram admin = admin(cluster);
        if (!admin.json("token show --token " + cluster.token())
                .findPath("unattended")
                .asBoolean()) {
            admin.doneWhenAvailable(
                    "token unattended on --yes --token " + cluster.token() + " --pin-file " + cluster.pinFile());
        }
        admin.done("application onboard " + name + " --for pkcs11 --credential cn:" + name);
        admin.doneWhenAvailable(
                "application grant " + name + " --token " + cluster.token() + " --all-keys --allow " + rights);
        return new KmsApplication(
                cluster,
                name,
                admin.done("application api-token create " + name).strip());
    }

    private static AdminProgram admin(TestCluster cluster) {
        try {
            return AdminProgram.demo(cluster, Files.createTempDirectory(cluster.home(), "admin"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates an access key, of which it can have two: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. */
    Map<String, String> accessKey() {
        return admin(cluster)
                .done("application access-key create " + name)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** What Vault's clients need to use {@code node}. */
    Map<String, String> vaultEnvironment(String node) {
        return Map.of(
                "VAULT_ADDR", cluster.kmsUrl(node),
                "VAULT_TOKEN", apiToken,
                "VAULT_CACERT", cluster.caFile().toString());
    }
}
