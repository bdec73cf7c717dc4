package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs the code blocks of a section of a {@link Guide} in order, and lets a test look at the program between them. */
public final class GuideSteps {
    private final ProgramHost host;
    private final List<String> remaining;

    public GuideSteps(ProgramHost host, List<String> blocks) {
        this.host = host;
        this.remaining = new ArrayList<>(blocks);
    }

    /** Runs the blocks up to and including the next one that contains {@code text}, and returns their output. */
    public String through(String text) throws IOException {
        StringBuilder said = new StringBuilder();
        String block;
        do {
            assertThat(remaining).as("steps with %s", text).isNotEmpty();
            block = remaining.removeFirst();
            said.append(run(block));
        } while (!block.contains(text));
        return said.toString();
    }

    /** Omits the next block, which must contain {@code text}. */
    public void skip(String text) {
        assertThat(remaining.removeFirst()).contains(text);
    }

    /** Replaces a placeholder in the remaining blocks. */
    public void fillIn(String placeholder, String value) {
        remaining.replaceAll(block -> block.replace(placeholder, value));
    }

    private String run(String block) throws IOException {
        if (!block.startsWith(Guide.ADMIN)) {
            return host.run(block);
        }
        StringBuilder said = new StringBuilder();
        for (String line : block.lines().toList()) {
            said.append(host.operate(line.substring(Guide.ADMIN.length())));
        }
        return said.toString();
    }
}
