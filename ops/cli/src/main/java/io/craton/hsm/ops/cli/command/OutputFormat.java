package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator.Feature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.craton.hsm.core.Printable;
import io.craton.hsm.ops.api.ApiJson;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** The output format of a command. */
public enum OutputFormat {
    /** Human-readable; the columns may change between versions. */
    table,
    /** The API response, unchanged. */
    json,
    /** The API response as YAML. */
    yaml;

    /** The document as YAML or JSON, with a final line break. */
    public String text(Object value) {
        JsonNode document = ApiJson.MAPPER.valueToTree(value);
        try {
            return this == yaml
                    ? mapper().writeValueAsString(document)
                    : mapper().writerWithDefaultPrettyPrinter().writeValueAsString(document) + System.lineSeparator();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    ObjectMapper mapper() {
        return this == yaml
                ? YAMLMapper.builder()
                        .disable(Feature.WRITE_DOC_START_MARKER, Feature.SPLIT_LINES)
                        .enable(Feature.INDENT_ARRAYS_WITH_INDICATOR)
                        .build()
                : escapingHidden(ApiJson.builder().build());
    }

    /** JSON allows characters that control a terminal, and other people choose labels and tags. */
    private static ObjectMapper escapingHidden(ObjectMapper mapper) {
        int[] ascii = CharacterEscapes.standardAsciiEscapesForJSON();
        mapper.getFactory().setCharacterEscapes(new CharacterEscapes() {
            @Override
            public int[] getEscapeCodesForAscii() {
                return ascii;
            }

            @Override
            public @Nullable SerializableString getEscapeSequence(int character) {
                return Printable.isHidden((char) character)
                        ? new SerializedString(Printable.of(Character.toString(character)))
                        : null;
            }
        });
        return mapper;
    }
}
