package io.craton.hsm.ops.api.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;

/** Converts reports to and from JSON. Unknown fields from newer nodes are ignored. Thread-safe. */
public final class ReportJson {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    static {
        JSON.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(StatusClient.MAX_REPORT_BYTES)
                        .maxNestingDepth(16)
                        .build());
    }

    private ReportJson() {}

    public static byte[] encode(NodeReport report) {
        try {
            return JSON.writeValueAsBytes(report);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a report has only plain fields", e);
        }
    }

    public static NodeReport decode(byte[] document) throws IOException {
        return JSON.readValue(document, NodeReport.class);
    }

    /** Formats the reports as an indented JSON array. */
    public static String array(List<NodeReport> reports) {
        try {
            return JSON.writer(SerializationFeature.INDENT_OUTPUT).writeValueAsString(reports);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a report has only plain fields", e);
        }
    }
}
