package io.craton.hsm.ops.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.auth.signin.TestClock;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.ops.approvals.ApprovalService.ApprovalStatus;
import io.craton.hsm.ops.approvals.ApprovalService.ProposedChange;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes that share one replicated state. */
class ApprovalServiceTest {
    private static final OperatorId ANNE = new OperatorId("ldap", "anne");
    private static final OperatorId BOB = new OperatorId("ldap", "bob");
    private static final ProposedChange CHANGE =
            new ProposedChange(ANNE, AdminOperation.TOKEN_INIT, 1, "POST /api/v1/tokens/slot:1/init\n\n\n2");

    private final InMemoryApprovalState state = new InMemoryApprovalState();
    private final TestClock clock = new TestClock();
    private final MemoryTrail trail = new MemoryTrail();
    private final ApprovalService here = new ApprovalService(state, trail.operators(), clock);
    private final ApprovalService there = new ApprovalService(state, trail.operators(), clock);

    @AfterEach
    void close() {
        here.close();
        there.close();
    }

    private static ApprovalStatus ask(ApprovalService service, String whole, String run) {
        return service.ask(CHANGE, whole.toCharArray(), run);
    }

    private static StoredRequest waits(ApprovalStatus status) {
        assertThat(status).isInstanceOf(ApprovalStatus.Pending.class);
        return ((ApprovalStatus.Pending) status).stored();
    }

    @Test
    @Tag("full")
    void findsTheSameRequestAtAnotherNodeAndNoOther() {
        StoredRequest first = waits(ask(here, "pin 1234", "a"));
        assertThat(waits(ask(there, "pin 1234", "b"))).isEqualTo(first);
        var _ = here.approve(first.id(), BOB);

        assertThat(waits(ask(there, "pin 1235", "c")).id()).isNotEqualTo(first.id());
        assertThat(ask(there, "pin 1234", "d")).isInstanceOf(ApprovalStatus.Started.class);
    }

    @Test
    void anApprovalThatWasSpentIsNotGoodAgainAndTheNextRequestNamesIt() {
        StoredRequest first = waits(ask(here, "all", "a"));
        var _ = there.approve(first.id(), BOB);
        assertThat(ask(there, "all", "b")).isInstanceOf(ApprovalStatus.Started.class);

        // The node dies during execution, so the outcome is unknown.
        ApprovalStatus again = ask(here, "all", "c");
        assertThat(waits(again).id()).isNotEqualTo(first.id());
        assertThat(((ApprovalStatus.Pending) again)
                        .before()
                        .orElseThrow()
                        .request()
                        .progress())
                .isEqualTo(new Progress.Begun("b", clock.millis()));
    }

    @Test
    void storesTheOperationUnderTheNameThatOlderNodesKnow() {
        assertThat(waits(ask(here, "all", "a")).request().operation()).isEqualTo("token.init");
    }

    @Test
    void treatsARepeatAsARetryUntilTheWindowHasPassed() {
        ProposedChange backup =
                new ProposedChange(ANNE, AdminOperation.BACKUP_EXPIRE, 1, "POST /api/v1/backups/expire\n\n\n2");
        StoredRequest first = waits(here.ask(backup, "all".toCharArray(), "a"));
        var _ = there.approve(first.id(), BOB);
        var _ = here.begin(first, "a");
        here.finish(first, "a", true);

        clock.advance(ApprovalService.RETRY_WINDOW.minusMillis(1));
        assertThat(there.ask(backup, "all".toCharArray(), "b")).isInstanceOf(ApprovalStatus.AlreadyExecuted.class);
        clock.advance(Duration.ofMillis(1));
        assertThat(waits(there.ask(backup, "all".toCharArray(), "c")).id()).isNotEqualTo(first.id());
    }

    @Test
    void aRequestThatWasFiledUnderAMilderRuleDoesNotCount() {
        StoredRequest first = waits(ask(here, "all", "a"));
        var _ = here.approve(first.id(), BOB);
        ProposedChange stricter = new ProposedChange(ANNE, CHANGE.operation(), 2, CHANGE.text());

        assertThat(waits(here.ask(stricter, "all".toCharArray(), "b")).request().needed())
                .isEqualTo(2);
    }

    @Test
    void auditsAnExpiredRequestOnce() {
        StoredRequest stored = waits(ask(here, "all", "a"));
        clock.advance(Duration.ofMillis(ApprovalLimits.OPEN_MILLIS));
        here.sweep();
        there.sweep();

        assertThat(trail.entries).singleElement().satisfies(entry -> {
            assertThat(entry.actor()).isEqualTo(Actor.Itself.NODE);
            assertThat(entry.act())
                    .isEqualTo(AuditAction.of(
                            "ExpireApproval",
                            AuditAction.detail("approval", stored.id()),
                            AuditAction.detail("operation", "token.init"),
                            AuditAction.detail("operator", ANNE)));
        });
        clock.advance(Duration.ofMillis(ApprovalLimits.KEPT_MILLIS));
        here.sweep();
        assertThat(here.find(stored.id())).isEqualTo(Optional.empty());
        assertThat(trail.entries).hasSize(1);
    }
}
