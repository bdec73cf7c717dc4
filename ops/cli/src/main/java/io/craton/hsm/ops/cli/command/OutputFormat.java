package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator.Feature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.craton.hsm.ops.api.ApiJson;
import java.io.UncheckedIOException;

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
                    : document.toPrettyString() + System.lineSeparator();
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
                : ApiJson.builder().build();
    }
}
