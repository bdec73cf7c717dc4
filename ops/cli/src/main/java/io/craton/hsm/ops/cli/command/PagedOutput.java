package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/**
 * Prints a document whose lists are too long to keep. Each method does nothing in the formats that it is not for. Not
 * thread-safe.
 */
public final class PagedOutput {
    private final PrintWriter out;
    private final OutputFormat format;
    private final JsonGenerator generator;
    private String heading = "";

    PagedOutput(PrintWriter out, OutputFormat format) {
        this.out = out;
        this.format = format;
        try {
            generator = format.mapper()
                    .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                    .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .createGenerator(out)
                    .useDefaultPrettyPrinter();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(generator::writeStartObject);
    }

    /** Adds the fields of an object to the document. */
    public void fields(JsonNode object) {
        object.forEachEntry((name, value) -> write(() -> generator.writeObjectField(name, value)));
    }

    public void beginList(String name) {
        write(() -> generator.writeArrayFieldStart(name));
    }

    public void entry(JsonNode entry) {
        write(() -> generator.writeTree(entry));
    }

    public void endList() {
        write(generator::writeEndArray);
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
        write(generator::flush);
        // System.out hides its errors from the writers above it.
        if (out.checkError() || System.out.checkError()) {
            throw new CliException(ExitCode.FAILED, "cannot write the output");
        }
    }

    /** @param footer follows a table */
    public void end(String footer) throws CliException {
        write(generator::writeEndObject);
        write(generator::close);
        out.print(
                switch (format) {
                    case table -> footer;
                    case json -> System.lineSeparator();
                    case yaml -> "";
                });
        flush();
    }

    private interface Step {
        void write() throws IOException;
    }

    private void write(Step step) {
        try {
            if (format != OutputFormat.table) {
                step.write();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
