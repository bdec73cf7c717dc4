package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.Endpoint.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each right is for two uses. */
class ApprovedRoundTest {
    private static final Reply YES = new Reply(200, "");
    private static final Reply NO = new Reply(403, "");
    private static final List<Reply> SIGNED = List.of(YES, YES);
    private static final List<Reply> REFUSED = List.of(NO);
    private static final List<Reply> UNANSWERED = List.of();

    private static Optional<String> inTime(List<List<Reply>> answers) {
        return new ApprovedRound(1, answers, true).violation(2);
    }

    private static Optional<String> late(List<List<Reply>> answers) {
        return new ApprovedRound(1, answers, false).violation(2);
    }

    @Test
    void countsARequestAndItsRepetitionAsOneUse() {
        assertThat(inTime(List.of(SIGNED, REFUSED, SIGNED))).isEmpty();
    }

    @Test
    void rejectsOneSignerTooManyAtAnyTime() {
        assertThat(late(List.of(SIGNED, SIGNED, List.of(YES)))).contains("round 1: 3 requests have signed");
    }

    @Test
    void rejectsAUseThatNoRequestCanHold() {
        assertThat(inTime(List.of(SIGNED, REFUSED, REFUSED))).isPresent();
        assertThat(inTime(List.of(SIGNED, REFUSED, UNANSWERED))).isEmpty();
    }

    @Test
    void rejectsARefusedRepetition() {
        assertThat(inTime(List.of(SIGNED, List.of(YES, NO), REFUSED))).isPresent();
    }

    @Test
    void acceptsRefusalsOnceTheRightMayHaveExpired() {
        assertThat(late(List.of(List.of(YES, NO), REFUSED, REFUSED))).isEmpty();
    }
}
