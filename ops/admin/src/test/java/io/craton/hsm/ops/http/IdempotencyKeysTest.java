package io.craton.hsm.ops.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.http.IdempotencyKeys.Found;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdempotencyKeysTest {
    private static final OperatorId ANNE = new OperatorId("certificate", "anne");
    private static final OperatorId BOB = new OperatorId("certificate", "bob");
    private static final ApiResponse DONE = new ApiResponse(200, new Empty(), Map.of());

    private final IdempotencyKeys keys = new IdempotencyKeys();
    private final byte[] request = keys.digest("POST /a", new byte[] {1});

    private void finish(OperatorId operator, String key, ApiResponse answer) {
        keys.finish(operator, key, answer, answer);
    }

    @Test
    void aRefusedRequestDoesNotTakeTheKeyButAWithheldAnswerDoes() {
        ApiResponse conflict = new ApiResponse(409, new Empty(), Map.of());
        byte[] other = keys.digest("POST /other", new byte[0]);
        keys.begin(ANNE, key("k"), other, 0);
        finish(ANNE, "k", conflict);
        assertThat(keys.begin(ANNE, key("k"), other, 0)).isEqualTo(new Found.Replay(conflict));

        assertThat(keys.begin(ANNE, key("k"), request, 0)).isEqualTo(Found.First.FIRST);
        keys.finish(ANNE, "k", DONE, conflict);
        assertThat(keys.begin(ANNE, key("k"), other, 0)).isEqualTo(Found.Reused.REUSED);
    }

    private static IdempotencyKey key(String text) {
        return IdempotencyKey.of(text, null);
    }

    @Test
    void numberedAttemptsDisplaceOnlyEachOther() {
        keys.begin(ANNE, key("kept"), request, 0);
        finish(ANNE, "kept", DONE);
        for (int i = 0; i < IdempotencyKeys.MAX_KEPT_PER_OPERATOR; i++) {
            assertThat(keys.begin(ANNE, IdempotencyKey.of("k" + i, "1"), request, 0))
                    .isEqualTo(Found.First.FIRST);
            finish(ANNE, "k" + i, DONE);
        }

        assertThat(keys.begin(ANNE, IdempotencyKey.of("k1", "2"), request, 0)).isEqualTo(new Found.Replay(DONE));
        assertThat(keys.begin(ANNE, IdempotencyKey.of("k0", "2"), request, 0)).isEqualTo(Found.First.FIRST);
        assertThat(keys.begin(ANNE, key("another"), request, 0)).isEqualTo(Found.First.FIRST);
        assertThat(keys.begin(ANNE, key("kept"), request, 0)).isEqualTo(new Found.Replay(DONE));
    }

    @Test
    void givesTheFirstAnswerAgain() {
        assertThat(keys.begin(ANNE, key("k"), request, 0)).isEqualTo(Found.First.FIRST);
        assertThat(keys.begin(ANNE, key("k"), request, 0)).isEqualTo(Found.InProgress.IN_PROGRESS);
        finish(ANNE, "k", DONE);
        assertThat(keys.begin(ANNE, key("k"), request, 0)).isEqualTo(new Found.Replay(DONE));
    }

    @Test
    void refusesAKeyUsedForAnotherRequest() {
        keys.begin(ANNE, key("k"), request, 0);
        assertThat(keys.begin(ANNE, key("k"), keys.digest("POST /a", new byte[] {2}), 0))
                .isEqualTo(Found.Reused.REUSED);
        assertThat(keys.begin(ANNE, key("k"), keys.digest("POST /b", new byte[] {1}), 0))
                .isEqualTo(Found.Reused.REUSED);
    }

    @Test
    void keepsOperatorsApart() {
        keys.begin(ANNE, key("k"), request, 0);
        finish(ANNE, "k", DONE);
        assertThat(keys.begin(BOB, key("k"), request, 0)).isEqualTo(Found.First.FIRST);
    }

    @Test
    void doesNotKeepAnAnswerThatAsksToTryAgain() {
        keys.begin(ANNE, key("k"), request, 0);
        finish(ANNE, "k", new ApiResponse(503, new Empty(), Map.of()));
        assertThat(keys.begin(ANNE, key("k"), request, 0)).isEqualTo(Found.First.FIRST);
    }

    @Test
    void forgetsAfterItsTime() {
        keys.begin(ANNE, key("k"), request, 0);
        finish(ANNE, "k", DONE);
        long kept = IdempotencyKeys.KEPT.toNanos();
        assertThat(keys.begin(ANNE, key("k"), request, kept - 1)).isEqualTo(new Found.Replay(DONE));
        assertThat(keys.begin(ANNE, key("k"), request, kept)).isEqualTo(Found.First.FIRST);
    }

    @Test
    void remembersABoundedNumberForOneOperator() {
        for (int i = 0; i < IdempotencyKeys.MAX_KEPT_PER_OPERATOR; i++) {
            assertThat(keys.begin(ANNE, key("k" + i), request, 0)).isEqualTo(Found.First.FIRST);
        }
        assertThat(keys.begin(ANNE, key("one-more"), request, 0)).isEqualTo(Found.Full.FULL);
        assertThat(keys.begin(BOB, key("k"), request, 0)).isEqualTo(Found.First.FIRST);
    }

    @Test
    void acceptsPrintableKeysOfUpTo128Characters() {
        assertThat(IdempotencyKeys.isKey("x".repeat(128))).isTrue();
        assertThat(IdempotencyKeys.isKey("x".repeat(129))).isFalse();
        assertThat(IdempotencyKeys.isKey("")).isFalse();
        assertThat(IdempotencyKeys.isKey("a b")).isFalse();
    }
}
