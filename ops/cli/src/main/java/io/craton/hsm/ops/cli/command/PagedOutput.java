package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Prints a document whose lists are too long to keep. Each method does nothing in the formats that it is not for. Not
 * thread-safe.
 */
public final class PagedOutput {
    private final PrintWriter out;
    private final OutputFormat format;
    private final JsonGenerator json;
    private String heading = "";
    private boolean isListEmpty;

    PagedOutput(PrintWriter out, OutputFormat format) {
        this.out = out;
        this.format = format;
        try {
            json = new ObjectMapper()
                    .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                    .createGenerator(out)
                    .useDefaultPrettyPrinter();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(json::writeStartObject, () -> "");
    }

    /** Adds the fields of an object to the document. */
    public void fields(JsonNode object) {
        write(
                () -> {
                    for (Map.Entry<String, JsonNode> field : object.properties()) {
                        json.writeObjectField(field.getKey(), field.getValue());
                    }
                },
                () -> object.isEmpty() ? "" : YamlText.of(object));
    }

    public void beginList(String name) {
        write(() -> json.writeArrayFieldStart(name), () -> name + ":");
        isListEmpty = true;
    }

    public void entry(JsonNode entry) {
        write(
                () -> json.writeTree(entry),
                () -> (isListEmpty ? "\n" : "")
                        + YamlText.of(JsonNodeFactory.instance.arrayNode().add(entry))
                                .indent(2));
        isListEmpty = false;
    }

    public void endList() {
        write(json::writeEndArray, () -> isListEmpty ? " []\n" : "");
    }

    /** Prints the rows of a table. Its heading is repeated only if the columns have changed. */
    public void rows(Supplier<String> table) {
        if (format == OutputFormat.table) {
            String text = table.get();
            String first = text.substring(0, text.indexOf('\n') + 1);
            out.print(first.equals(heading) ? text.substring(first.length()) : text);
            heading = first;
        }
    }

    /** @throws CliException if the disk is full, or the reader of a pipe has exited */
    public void flush() throws CliException {
        write(json::flush, () -> "");
        // System.out hides its errors from the writers above it.
        if (out.checkError() || System.out.checkError()) {
            throw new CliException(ExitCode.FAILED, "cannot write the output");
        }
    }

    /** @param footer follows a table */
    public void end(String footer) throws CliException {
        write(
                () -> {
                    json.writeEndObject();
                    json.writeRaw(System.lineSeparator());
                },
                () -> "");
        out.print(format == OutputFormat.table ? footer : "");
        flush();
    }

    private interface JsonStep {
        void write() throws IOException;
    }

    private void write(JsonStep asJson, Supplier<String> asYaml) {
        try {
            switch (format) {
                case json -> asJson.write();
                case yaml -> out.print(asYaml.get());
                case table -> {}
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
