package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.List;

/** One sample of each event and state. */
final class ApprovalSamples {
    static final long T0 = 1_790_000_000_000L;
    static final OperatorId ALICE = new OperatorId("ldap", "alice");
    static final OperatorId BOB = new OperatorId("oidc", "bob");
    static final OperatorId CAROL = new OperatorId("certificate", "carol");
    static final PasswordVerifier WHOLE = new PasswordVerifier(
            Octets.ofHex("07".repeat(PasswordVerifier.SALT_BYTES)),
            PasswordVerifier.ITERATIONS,
            Octets.ofHex("08".repeat(PasswordVerifier.HASH_BYTES)));
    static final ChangeRequest REQUEST = request(ALICE, 2, T0);

    static final List<Progress> PROGRESS = List.of(
            Progress.Open.OPEN,
            new Progress.Denied(CAROL, T0 + 3),
            Progress.Expired.EXPIRED,
            new Progress.Begun("aa01", T0 + 4),
            new Progress.CarriedOut("aa01", T0 + 5));

    static final List<ApprovalEvent> EVENTS = List.of(
            new ApprovalEvent.ApprovalRequested("01", REQUEST),
            new ApprovalEvent.Approved("01", BOB, T0 + 1),
            new ApprovalEvent.Progressed("01", PROGRESS.get(0)),
            new ApprovalEvent.Progressed("01", PROGRESS.get(1)),
            new ApprovalEvent.Progressed("01", PROGRESS.get(2)),
            new ApprovalEvent.Progressed("01", PROGRESS.get(3)),
            new ApprovalEvent.Progressed("01", PROGRESS.get(4)),
            new ApprovalEvent.Forgotten(List.of("01", "02")),
            new ApprovalEvent.Forgotten(List.of()));

    private ApprovalSamples() {}

    static ChangeRequest request(OperatorId requester, int needed, long atMillis) {
        return ChangeRequest.asked(
                requester, "node.remove", "PUT /api/v1/nodes/n1/removal {\"force\":true}", WHOLE, needed, atMillis);
    }

    /** One request in each status. */
    static ChangeRequests state() {
        ChangeRequests state = ChangeRequests.NONE;
        for (int i = 0; i < PROGRESS.size(); i++) {
            state = new ChangeRequests(state.all()
                    .plus(
                            "0" + i,
                            REQUEST.approvedBy(BOB, T0 + 1)
                                    .approvedBy(CAROL, T0 + 2)
                                    .with(PROGRESS.get(i))));
        }
        return state;
    }
}
