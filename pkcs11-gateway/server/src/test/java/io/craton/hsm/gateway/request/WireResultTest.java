package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ModeRefusal;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireResultTest {
    @Test
    void namesRulesDenialsAndModesForTheClientLog() {
        for (Reason reason : List.of(
                KeyRule.ONLY_SO_CHANGES_TRUSTED,
                Denial.NAME_IN_USE,
                new MissingRight(Denial.DESTROY_NOT_GRANTED, Right.DESTROY),
                ModeRefusal.NOT_IN_APPROVED_MODE)) {
            WireResult result = of(Outcome.refused(Fault.ACTION_PROHIBITED, reason));
            assertThat(result.rule()).isEqualTo(reason);
            assertThat(result.flags()).isEqualTo(ReplyHeader.RULE);
        }
    }

    @Test
    void answersAboutAHiddenObjectAsAboutAMissingOne() {
        assertThat(of(Outcome.refused(Fault.OBJECT_HANDLE_INVALID, Denial.OBJECT_NOT_GRANTED)))
                .isEqualTo(of(Outcome.refused(Fault.OBJECT_HANDLE_INVALID)));
    }

    @Test
    void sendsTheClientToAnotherNodeIfTheAuditLogHasFailed() {
        assertThat(of(Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED))).isEqualTo(of(Outcome.refused(Fault.NO_MAJORITY)));
    }

    private static WireResult of(Outcome<Reply> outcome) {
        return WireResult.of(outcome, FaultCodes::codeInSession, 0);
    }
}
