package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** OpenAPI Generator makes a client from the committed document, and a program uses it without the command line. */
@Tag("cluster")
@Tag("full")
@Timeout(300)
class GeneratedClientIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @Test
    void createsRotatesAndDestroysAKeyThroughADifferentNodeEachTime(@TempDir Path client) throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("generated-client");
        cluster.run(
                Map.of(),
                DEADLINE,
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                Repository.resolve("ops/system-tests/target/test-programs/openapi-generator.jar")
                        .toString(),
                "generate",
                "--input-spec=" + Repository.resolve("docs/reference/admin-api.openapi.json"),
                "--generator-name=java",
                "--library=native",
                "--output=" + client,
                "--additional-properties=openApiNullable=false,useJakartaEe=true",
                "--global-property=apis=Cluster:Key,models,supportingFiles,modelDocs=false,modelTests=false");
        Path program = client.resolve("src/main/java/KeyLifecycle.java");
        try (InputStream source = Objects.requireNonNull(getClass().getResourceAsStream("KeyLifecycle.java"))) {
            Files.copy(source, program);
        }

        String output = cluster.run(
                Map.of(),
                DEADLINE,
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.toString(),
                cluster.home().toString(),
                cluster.token(),
                cluster.pinFile().toString());

        assertThat(output.lines())
                .containsSubsequence(
                        "nodes 3, answered by n2",
                        "created with an ID: true",
                        "rotated to version 2",
                        "afterwards 404");
    }
}
