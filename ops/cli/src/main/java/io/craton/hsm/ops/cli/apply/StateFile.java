package io.craton.hsm.ops.cli.apply;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.file.SettingName;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Reads a {@link DesiredState} from YAML. It refuses whatever a reviewer of the file could understand differently. */
final class StateFile {
    static final int MAX_BYTES = 1024 * 1024;

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(YAMLParser.Feature.EMPTY_STRING_AS_NULL)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private StateFile() {}

    /** @throws CliException with the line and the setting that is wrong */
    static DesiredState read(Path file) throws CliException {
        String text = InputFiles.text(file, MAX_BYTES);
        try {
            Map<String, Integer> lines = scan(text);
            try {
                return YAML.readValue(text, DesiredState.class);
            } catch (JsonMappingException e) {
                JsonPointer setting = JsonPointer.empty();
                for (JsonMappingException.Reference step : e.getPath()) {
                    setting = step.getFieldName() == null
                            ? setting.appendIndex(step.getIndex())
                            : setting.appendProperty(step.getFieldName());
                }
                throw invalid(file, lines.getOrDefault(setting.toString(), 1), problem(e));
            }
        } catch (JsonProcessingException e) {
            // SnakeYAML's messages quote the file, which may be a secret that was named by mistake.
            throw e.getCause() instanceof MarkedYAMLException syntax
                    ? invalid(
                            file,
                            syntax.getProblemMark().getLine() + 1,
                            "invalid YAML at column " + (syntax.getProblemMark().getColumn() + 1)
                                    + "; check the brackets and quotes, and indent with spaces")
                    : invalid(
                            file, e.getLocation() == null ? 1 : e.getLocation().getLineNr(), e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("a string cannot be read", e);
        }
    }

    /** Why a file with this part would be refused; empty if it is valid. */
    static Optional<String> problemOf(JsonNode part, Class<?> type) {
        try {
            YAML.treeToValue(part, type);
            return Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.of(e instanceof JsonMappingException invalid ? problem(invalid) : e.getOriginalMessage());
        }
    }

    /** Checks the syntax, and returns the line of each setting by its JSON pointer. */
    private static Map<String, Integer> scan(String text) throws IOException {
        Map<String, Integer> lines = new HashMap<>();
        try (YAMLParser parser = YAML.getFactory().createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new JsonParseException(parser, "expected tokens, applications or another section");
            }
            while (!parser.getParsingContext().inRoot()) {
                JsonToken token = parser.nextToken();
                if (parser.isCurrentAlias() || parser.getTypeId() != null) {
                    throw new JsonParseException(
                            parser, "YAML's aliases and tags are not supported; quote text that begins with * or !");
                }
                if (token == JsonToken.VALUE_NULL) {
                    throw new JsonParseException(
                            parser, "the value is missing; write {} or [] for none, or leave the setting out");
                }
                if (token == JsonToken.VALUE_NUMBER_INT && !parser.getText().matches("0|[1-9][0-9_]*")) {
                    throw new JsonParseException(
                            parser, "a number cannot have a sign or begin with 0; quote it if it is text");
                }
                lines.putIfAbsent(
                        parser.getParsingContext().pathAsPointer().toString(),
                        parser.currentTokenLocation().getLineNr());
            }
            if (parser.nextToken() != null) {
                throw new JsonParseException(parser, "the file must have only one document");
            }
        }
        return lines;
    }

    private static String problem(JsonMappingException failure) {
        return switch (failure.getCause() == null ? failure : failure.getCause()) {
            case Refusal refusal -> refusal.detail().orElseThrow();
            case IllegalArgumentException invalid -> String.valueOf(invalid.getMessage());
            case UnrecognizedPropertyException unknown ->
                "unknown setting " + Wording.quote(SettingName.printable(unknown.getPropertyName())) + "; expected "
                        + unknown.getKnownPropertyIds().stream()
                                .map(String::valueOf)
                                .sorted()
                                .collect(Collectors.joining(", "));
            case MismatchedInputException mismatch
            when mismatch.getTargetType() != null -> "expected " + describe(mismatch.getTargetType());
            default -> failure.getOriginalMessage();
        };
    }

    private static String describe(Class<?> type) {
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (Number.class.isAssignableFrom(type)) {
            return "a whole number";
        }
        if (List.class.isAssignableFrom(type)) {
            return "a list, such as [a, b]";
        }
        return type == String.class ? "a single value" : "entries of the form NAME: VALUE";
    }

    private static CliException invalid(Path file, int line, String problem) {
        return new CliException(ExitCode.USAGE, file + ", line " + line + ": " + problem);
    }
}
