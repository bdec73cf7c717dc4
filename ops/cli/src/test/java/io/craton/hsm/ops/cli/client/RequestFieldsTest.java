package io.craton.hsm.ops.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.api.token.UnattendedApi;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestFieldsTest {
    @Test
    void writesAListOfRecordsAsANodeReadsIt() throws Exception {
        var request = new RuleChange(List.of(new Rule("access", null, 1), new Rule("destruction", "a{", 2)));

        assertThat(new ObjectMapper().readValue(RequestFields.body(request, 1_000), RuleChange.class))
                .isEqualTo(request);
        assertThatThrownBy(() -> RequestFields.body(request, 10)).hasMessage("the request is longer than 10 bytes");
    }

    @Test
    void writesAPinWithAnyCharacters() throws Exception {
        String pin = "a\"b\\c\n\u0001é€😀";
        byte[] body = RequestFields.body(new UnattendedApi.ModeRequest(true, new Pin(pin.toCharArray())), 1_000);

        assertThat(new ObjectMapper().readValue(body, Object.class))
                .isEqualTo(Map.of("unattended", true, "userPin", pin));
    }
}
