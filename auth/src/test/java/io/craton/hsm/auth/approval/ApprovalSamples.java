package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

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

    static final AccessRequest ACCESS =
            access("ci", AccessTerms.inAdvance(List.of(), 3, Duration.ofHours(1), List.of("ab".repeat(32)), "2.4"));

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
            new ApprovalEvent.Forgotten(List.of()),
            new ApprovalEvent.ApprovalRequested("03", ChangeRequest.asked(ACCESS, 2, T0)),
            new ApprovalEvent.ApprovalRequested("04", ChangeRequest.asked(call("ci", "cd"), 1, T0)),
            new ApprovalEvent.Used("03"),
            new ApprovalEvent.Witnessed(List.of(-1L, 2L)),
            new ApprovalEvent.UseNoted("03", new RecentUses.Use(use(1, 2, 3), T0), true),
            new ApprovalEvent.ApprovalRequested(
                    "05",
                    ChangeRequest.asked(ACCESS, 2, T0).withUses(it -> it.with(new RecentUses.Use(use(1, 2, 3), T0)))));

    private ApprovalSamples() {}

    static ChangeRequest request(OperatorId requester, int needed, long atMillis) {
        return ChangeRequest.asked(
                requester, "node.remove", "PUT /api/v1/nodes/n1/removal {\"force\":true}", WHOLE, needed, atMillis);
    }

    static AccessRequest access(String application, AccessTerms terms) {
        return new AccessRequest(
                application,
                new SlotId(1),
                new ObjectHandle(7),
                "key \"release\"",
                terms,
                new AccessRequest.Origin("", "pkcs11", "cn:ci", "192.0.2.1"));
    }

    static UseId use(int call, int input, long attempt) {
        return new UseId(
                Octets.ofHex("%032x".formatted(call)), Optional.of(Octets.ofHex("%032x".formatted(input))), attempt);
    }

    /** A signature of the digest that repeats one byte. */
    static AccessRequest call(String application, String hexByte) {
        return access(
                application, AccessTerms.ofCall(Set.of(Right.SIGN), Mechanism.ECDSA, Optional.of(hexByte.repeat(32))));
    }

    /** One request in each status, and a right that was used once. */
    static ChangeRequests state() {
        ChangeRequests state = new ChangeRequests(
                TreePMap.singleton(
                        "10",
                        ChangeRequest.asked(ACCESS, 1, T0).approvedBy(BOB, T0).usedOnce()),
                List.of(5L));
        for (int i = 0; i < PROGRESS.size(); i++) {
            state = state.with(state.all()
                    .plus(
                            "0" + i,
                            REQUEST.approvedBy(BOB, T0 + 1)
                                    .approvedBy(CAROL, T0 + 2)
                                    .with(PROGRESS.get(i))));
        }
        return state;
    }
}
