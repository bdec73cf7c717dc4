package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.program.ExitCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditExportTest {
    private static final String TREE = "tree-%018d.jsonl".formatted(1);

    /** Otherwise the tree could anchor records of a node whose log has already been copied. */
    @Test
    void doesNotExtendTheTreeOnceItCopiesRecords(@TempDir Path directory) throws Exception {
        AtomicInteger listings = new AtomicInteger();
        String content = Base64.getEncoder().encodeToString("1\n2\n".getBytes(StandardCharsets.US_ASCII));

        ScriptedNode.run(
                directory,
                request -> ScriptedNode.response(
                        200,
                        request.contains(TREE)
                                ? "{\"content\":\"" + content + "\"}"
                                : "{\"node\":\"n1\",\"files\":[{\"name\":\"%s\",\"bytes\":%d}]}"
                                        .formatted(TREE, 2 * listings.incrementAndGet())),
                ExitCode.OK,
                "audit export --out " + directory.resolve("copy"));

        assertThat(listings).hasValue(2);
        assertThat(directory.resolve("copy/n1").resolve(TREE)).content().isEqualTo("1\n");
    }
}
