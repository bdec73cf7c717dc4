package io.craton.hsm.ops.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestFieldsTest {
    @Test
    void writesAListOfRecordsAsANodeReadsIt() throws Exception {
        var request = new RuleChange(List.of(new Rule("access", null, 1), new Rule("destruction", "a{", 2)));

        try (RequestBody body = new RequestBody()) {
            RequestFields.write(request, body);

            assertThat(new ObjectMapper().readValue(body.bytes(), RuleChange.class))
                    .isEqualTo(request);
        }
    }
}
