package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class OutputFormatTest {
    @Test
    void jsonEscapesTheCharactersThatControlATerminalAndKeepsOtherLetters() {
        assertThat(OutputFormat.json.text(Map.of("tag", "\u009b2J\u202e\u00e4\n")))
                .contains("\"\\u009b2J\\u202e\u00e4\\n\"");
    }
}
