package io.craton.hsm.auth.approval;

import static io.craton.hsm.auth.approval.ApprovalSamples.ACCESS;
import static io.craton.hsm.auth.approval.ApprovalSamples.ALICE;
import static io.craton.hsm.auth.approval.ApprovalSamples.BOB;
import static io.craton.hsm.auth.approval.ApprovalSamples.CAROL;
import static io.craton.hsm.auth.approval.ApprovalSamples.REQUEST;
import static io.craton.hsm.auth.approval.ApprovalSamples.T0;
import static io.craton.hsm.auth.approval.ApprovalSamples.access;
import static io.craton.hsm.auth.approval.ApprovalSamples.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.repeat.RequestLedger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of {@link ApprovalMachine} for the use of keys. */
final class TemporaryRightTest {
    private static final long RUN = 11;
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final InMemoryApprovalState state = new InMemoryApprovalState();
    private int requests;

    @BeforeEach
    void witness() {
        state.submit(new ApprovalCommand.Witness(List.of(RUN, 12L)));
    }

    @AfterEach
    void everyNodeHasTheSameState() {
        assertThat(state.replayed()).isEqualTo(state.current());
        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(state.current()))).isEqualTo(state.current());
    }

    private CommandResult<ApprovalEvent, Fault> ask(AccessRequest access, long atMillis) {
        return state.submit(
                new ApprovalCommand.Ask("%02x".formatted(++requests), ChangeRequest.asked(access, 2, atMillis)));
    }

    private String right(long approvedMillis) {
        assertThat(ask(ACCESS, T0).events()).isNotEmpty();
        String id = "%02x".formatted(requests);
        state.submit(new ApprovalCommand.Approve(T0, id, BOB));
        assertThat(use(id, T0)).isEqualTo(CommandResult.refused(Fault.NOT_APPROVED));
        state.submit(new ApprovalCommand.Approve(approvedMillis, id, CAROL));
        return id;
    }

    private CommandResult<ApprovalEvent, Fault> use(String id, long atMillis) {
        return state.submit(new ApprovalCommand.Use(atMillis, id, RUN, Optional.empty()));
    }

    private static AccessRequest forUses(String application, int uses) {
        return access(application, AccessTerms.inAdvance(List.of(), uses, Duration.ofHours(1), List.of(), "why"));
    }

    @Test
    void allowsExactlyItsUses() {
        String id = right(T0);

        assertThat(IntStream.range(0, 5).filter(_ -> !use(id, T0).events().isEmpty()))
                .hasSize(3);
    }

    private boolean isAllowed(String id, long atMillis, UseId use) {
        return !state.submit(new ApprovalCommand.Use(atMillis, id, RUN, Optional.of(use)))
                .events()
                .isEmpty();
    }

    private int used(String id) {
        return state.current()
                .find(id)
                .flatMap(ChangeRequest::access)
                .orElseThrow()
                .used();
    }

    @Test
    void countsARepeatedUseOnceEvenIfItWasTheLast() {
        String id = right(T0);
        for (int call = 1; call <= 3; call++) {
            assertThat(isAllowed(id, T0, ApprovalSamples.use(call, 1, 0))).isTrue();
            assertThat(isAllowed(id, T0, ApprovalSamples.use(call, 1, 1))).isTrue();
            assertThat(used(id)).isEqualTo(call);
        }

        assertThat(isAllowed(id, T0, ApprovalSamples.use(3, 2, 2)))
                .as("other input")
                .isFalse();
        assertThat(isAllowed(id, T0, ApprovalSamples.use(4, 1, 2)))
                .as("another call")
                .isFalse();
        assertThat(isAllowed(id, T0, ApprovalSamples.use(3, 1, 1)))
                .as("a further use of the same attempt")
                .isFalse();
    }

    @Test
    void repetitionsEndTenMinutesAfterTheUseOrWithARevocation() {
        String id = right(T0);
        long end = T0 + RequestLedger.REMEMBERED.toMillis();
        assertThat(isAllowed(id, T0, ApprovalSamples.use(1, 1, 0))).isTrue();

        assertThat(isAllowed(id, end, ApprovalSamples.use(1, 1, 1))).isTrue();
        assertThat(used(id)).isEqualTo(1);
        assertThat(isAllowed(id, end + 1, ApprovalSamples.use(1, 1, 2))).isTrue();
        assertThat(used(id)).isEqualTo(2);
        state.submit(new ApprovalCommand.Deny(end + 1, id, BOB));
        assertThat(isAllowed(id, end + 1, ApprovalSamples.use(1, 1, 3))).isFalse();
    }

    @Test
    void remembersOnlyTheLatestUses() {
        ask(forUses("ci", 100), T0);
        state.submit(new ApprovalCommand.Approve(T0, "01", BOB));
        state.submit(new ApprovalCommand.Approve(T0, "01", CAROL));
        for (int call = 0; call <= ApprovalLimits.MAX_RECENT_USES; call++) {
            assertThat(isAllowed("01", T0, ApprovalSamples.use(call, 1, 0))).isTrue();
        }

        assertThat(isAllowed("01", T0, ApprovalSamples.use(1, 1, 1))).isTrue();
        assertThat(used("01")).isEqualTo(ApprovalLimits.MAX_RECENT_USES + 1);
        assertThat(isAllowed("01", T0, ApprovalSamples.use(0, 1, 1))).isTrue();
        assertThat(used("01")).isEqualTo(ApprovalLimits.MAX_RECENT_USES + 2);
    }

    @Test
    void lastsForItsPeriodFromTheLastApproval() {
        String id = right(T0 + 5 * HOUR);

        assertThat(use(id, T0 + 6 * HOUR - 1).events()).isNotEmpty();
        assertThat(use(id, T0 + 6 * HOUR)).isEqualTo(CommandResult.refused(Fault.ENDED));
    }

    @Test
    void endsWithOneDenialAndCannotBeExecutedAsAChange() {
        String id = right(T0);
        assertThat(state.submit(new ApprovalCommand.Begin(T0, id, "a")).events())
                .isEmpty();

        state.submit(new ApprovalCommand.Deny(T0, id, ALICE));

        assertThat(use(id, T0)).isEqualTo(CommandResult.refused(Fault.ENDED));
    }

    @Test
    void coversOnlyItsApplicationAndDigestAndLapsesUnderAStricterRule() {
        String id = right(T0);

        assertThat(state.current().rightFor(call("ci", "ab"), 2, T0)).contains(id);
        assertThat(state.current().rightFor(call("ci", "cd"), 2, T0)).isEmpty();
        assertThat(state.current().rightFor(call("web", "ab"), 2, T0)).isEmpty();
        assertThat(state.current().rightFor(call("ci", "ab"), 3, T0)).isEmpty();
    }

    @Test
    void outlastsARollingRestartButNotTheEndOfAllWitnesses() {
        String id = right(T0);

        state.submit(new ApprovalCommand.Witness(List.of(21L, 12L)));
        assertThat(use(id, T0)).isEqualTo(CommandResult.refused(Fault.NO_WITNESS));
        state.submit(new ApprovalCommand.Witness(List.of(21L, 22L)));
        assertThat(state.submit(new ApprovalCommand.Use(T0, id, 22, Optional.empty()))
                        .events())
                .isNotEmpty();

        state.submit(new ApprovalCommand.Witness(List.of(31L, 32L)));
        assertThat(state.submit(new ApprovalCommand.Use(T0, id, 31, Optional.empty())))
                .isEqualTo(CommandResult.refused(Fault.ENDED));
    }

    @Test
    void keepsOnePendingRequestForAllCallsWithAKey() {
        assertThat(ask(call("ci", "01"), T0).events()).isNotEmpty();
        assertThat(ask(call("ci", "01"), T0)).isEqualTo(CommandResult.refused(Fault.DUPLICATE));
        assertThat(ask(call("ci", "02"), T0)).isEqualTo(CommandResult.refused(Fault.DUPLICATE));

        state.submit(new ApprovalCommand.Deny(T0, "01", BOB));

        assertThat(ask(call("ci", "01"), T0 + 1)).isEqualTo(CommandResult.refused(Fault.DUPLICATE));
        assertThat(ask(call("ci", "01"), T0 + ApprovalLimits.DENIAL_MILLIS).events())
                .isNotEmpty();
    }

    @Test
    void boundsTheRequestsOfApplicationsApartFromThoseOfOperators() {
        for (int i = 0; i < ApprovalLimits.MAX_ACCESS_REQUESTS; i++) {
            int own = i % ApprovalLimits.MAX_OPEN_PER_APPLICATION + 1;
            String application = "app" + i / ApprovalLimits.MAX_OPEN_PER_APPLICATION;
            assertThat(ask(forUses(application, own), T0).events()).isNotEmpty();
            if (own == ApprovalLimits.MAX_OPEN_PER_APPLICATION) {
                assertThat(ask(forUses(application, 99), T0)).isEqualTo(CommandResult.refused(Fault.FULL));
            }
        }

        assertThat(ask(forUses("late", 1), T0)).isEqualTo(CommandResult.refused(Fault.FULL));
        assertThat(state.submit(new ApprovalCommand.Ask("ff", REQUEST)).events())
                .isNotEmpty();
    }
}
