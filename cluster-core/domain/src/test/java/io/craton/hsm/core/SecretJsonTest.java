package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SecretJsonTest {

    @Test
    void separatesMembersAndElementsAtEveryLevel() {
        try (SecretJson json = new SecretJson()) {
            json.begin('{')
                    .name("a")
                    .begin('[')
                    .literal("1")
                    .begin('{')
                    .end('}')
                    .string(utf8("["))
                    .string(utf8(":"));
            json.end(']').name("b").literal("true").end('}');

            assertThat(json.toBytes()).isEqualTo(utf8("{\"a\":[1,{},\"[\",\":\"],\"b\":true}"));
        }
    }

    @Test
    void escapesOnlyWhatCouldEndOrBreakAString() {
        try (SecretJson json = new SecretJson()) {
            json.string(utf8("\"\\\b\f\n\r\t\0\37ä/".repeat(100)));

            assertThat(json.toBytes())
                    .isEqualTo(utf8('"' + "\\\"\\\\\\b\\f\\n\\r\\t\\u0000\\u001Fä/".repeat(100) + '"'));
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
