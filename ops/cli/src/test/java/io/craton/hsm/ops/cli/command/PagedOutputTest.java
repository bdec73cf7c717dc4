package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.program.CliException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagedOutputTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[{\"a\":[1,2]},{\"b\":\"x\\ny\"}]"})
    void printsWhatTheWholeDocumentWould(String list) throws IOException, CliException {
        ObjectNode whole = (ObjectNode) JSON.readTree("{\"token\":\"t\",\"keys\":" + list + ",\"next\":\"n\"}");

        assertThat(printed(whole, OutputFormat.json)).isEqualTo(whole.toPrettyString() + "\n");
        assertThat(printed(whole, OutputFormat.yaml)).isEqualTo(OutputFormat.yaml.text(whole));
        assertThat(printed(whole, OutputFormat.table)).isEqualTo("A  B\n1  x\n2  x\nA   B\n10  x\nend");
    }

    private static String printed(ObjectNode whole, OutputFormat format) throws CliException {
        StringWriter text = new StringWriter();
        PagedOutput out = new PagedOutput(new PrintWriter(text), format);
        out.fields(whole.deepCopy().retain("token"));
        out.beginList("keys");
        whole.path("keys").forEach(out::entry);
        List.of("1", "2", "10").forEach(cell -> out.rows(new TextTable("A", "B").row(cell, "x")::toString));
        out.endList();
        out.fields(whole.deepCopy().retain("next"));
        out.end("end");
        return text.toString();
    }
}
