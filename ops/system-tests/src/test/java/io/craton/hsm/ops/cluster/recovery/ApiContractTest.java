package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.protobuf.DurationProto;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiContractTest {
    private static final String API = """
            {"paths": {"/keys": {"post": {"operationId": "add",
               "requestBody": {"content": {"json": {"schema": {"$ref": "#/Key"}}}},
               "responses": {"200": {"content": {"json": {"schema": {"type": "object", "required": ["id"]}}}}}}}},
             "Key": {"type": "object", "required": ["label"], "properties": {"size": {"type": "integer"}}}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Key     | Renamed           | ''
            "size"  | "new": {}, "size" | ''
            "label" | ''                | ''
            "id"    | "id", "new"       | ''
            /keys   | /objects          | add post /keys
            integer | string            | add request.size integer
            "label" | "label", "size"   | client must send add request.size
            "id"    | ''                | server sends add 200.id
            """)
    void findsOnlyChangesThatBreakAClient(String from, String to, String broken) throws IOException {
        ApiContract before = ApiContract.of(new ObjectMapper().readTree(API));
        ApiContract after = ApiContract.of(new ObjectMapper().readTree(API.replace(from, to)));

        assertThat(String.join(",", after.breaks(before.lines()))).isEqualTo(broken);
    }

    @Test
    void coversTheNameNumberAndTypeOfProtobufFields() {
        assertThat(ApiContract.of(MissingNode.getInstance(), DurationProto.getDescriptor())
                        .lines())
                .containsExactly(
                        "google.protobuf.Duration.nanos = 2 INT32", "google.protobuf.Duration.seconds = 1 INT64");
    }
}
