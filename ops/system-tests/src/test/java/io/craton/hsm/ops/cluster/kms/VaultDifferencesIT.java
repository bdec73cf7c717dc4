package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.DevVault;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the requests of {@code vault-diff.py} to a real Vault and to the cluster, and compares the answers. */
@Tag("cluster")
@Tag("full")
class VaultDifferencesIT {
    private static final String HEADING = "### Compared with a real Vault";

    /** The request, the difference, and a reason. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9-]+)` \\| `([^`]+)` \\| \\S.* \\|$");

    @Test
    void showsExactlyTheDocumentedDifferences(@TempDir Path directory) throws IOException {
        String page = Files.readString(Repository.resolve("docs/reference/vault-api.md"));
        Map<String, String> documented = ROW.matcher(page.substring(page.indexOf(HEADING)))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));

        List<String> report = compare(directory).lines().toList();

        assertThat(report.getLast()).as("%s", report).matches("\\d+ passed, \\d+ failed");
        Map<String, List<String>> found = report.subList(0, report.size() - 1).stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(line -> line[0], line -> List.of(line[1].split("; "))));
        assertThat(found).containsOnlyKeys(documented.keySet());
        documented.forEach((request, difference) -> {
            if (difference.startsWith("status")) {
                // The bodies of a success and an error have nothing in common.
                assertThat(found.get(request)).as(request).contains(difference);
            } else {
                assertThat(found.get(request)).as(request).allMatch(it -> it.startsWith(difference));
            }
        });
    }

    private static String compare(Path directory) throws IOException {
        String vectors = System.getenv("CRATON_VECTORS");
        assumeTrue(vectors != null, "CRATON_VECTORS is not set");
        Path script = Path.of(vectors, "tools", "vault-diff.py");
        assumeTrue(Files.exists(script), "CRATON_VECTORS has no tools/vault-diff.py");
        try (DevVault vault = DevVault.start(directory)) {
            // The script leaves an Ed25519 key, which hides all keys of its token from OpenSSL's engine.
            TestCluster cluster = TestCluster.shared().withOwnToken("vault-diff");
            KmsApplication application = KmsApplication.create(cluster, "vault-diff");
            // The script ends with 1 if it finds a difference.
            return Shell.run(
                    Map.of("SSL_CERT_FILE", cluster.caFile().toString(), "TOKEN", application.apiToken()),
                    "sh",
                    "-c",
                    "python3 \"$@\" \"$TOKEN\" || true",
                    "sh",
                    script.toString(),
                    vault.address().toString(),
                    DevVault.TOKEN,
                    cluster.kmsUrl("n2"));
        }
    }
}
