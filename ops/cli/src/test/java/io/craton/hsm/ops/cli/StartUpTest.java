package io.craton.hsm.ops.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the code that exists to make craton-admin start quickly. */
class StartUpTest {
    @Test
    void theTrainingNeedsNoCluster(@TempDir Path directory) {
        assertThatNoException().isThrownBy(() -> AdminTraining.train(directory));
    }

    @Test
    void parsesJsonLikeAnObjectMapper() throws IOException {
        byte[] json = """
                {"text": "é\\n", "numbers": [1, 5000000000, 99999999999999999999, -0.5, 1e3],
                 "nested": [{}, [], {"yes": true, "no": false, "none": null}]}
                """.getBytes(UTF_8);

        assertThat(JsonTree.parse(json)).isEqualTo(new ObjectMapper().readTree(json));
    }

    @Test
    void rejectsIncompleteOrTooDeeplyNestedJson() {
        for (String text : List.of(" ", "<html>", "{\"a\":", "{\"a\":1", "[1", "[".repeat(100_000))) {
            assertThatIOException().isThrownBy(() -> JsonTree.parse(text.getBytes(UTF_8)));
        }
    }
}
