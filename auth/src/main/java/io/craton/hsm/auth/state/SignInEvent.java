package io.craton.hsm.auth.state;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.List;
import java.util.Optional;

/** A change of the sign-in state. It is persisted and replicated before it is acknowledged. */
public sealed interface SignInEvent {
    record AttemptCounted(long atMillis, Optional<OperatorId> name, String source) implements SignInEvent {}

    /** The source gets one attempt back. */
    record AttemptReturned(String source) implements SignInEvent {}

    record SignInStarted(Octets pending, PendingSignIn signIn) implements SignInEvent {}

    record EnrolmentPrepared(Octets pending, Octets sealedSecret) implements SignInEvent {}

    record SecondFactorEnrolled(OperatorId operator, Octets sealedSecret, long step) implements SignInEvent {}

    record SecondFactorShown(OperatorId operator, long step) implements SignInEvent {}

    record SecondFactorReset(OperatorId operator) implements SignInEvent {}

    /**
     * @param forgiven the name whose failure counter is reset
     * @param finished the pending sign-in that this session completes
     */
    record SessionOpened(Octets session, SignInSession signIn, OperatorId forgiven, Optional<Octets> finished)
            implements SignInEvent {}

    record SessionSeen(Octets session, long atMillis) implements SignInEvent {}

    record GroupsConfirmed(List<Octets> sessions, long atMillis, Membership groups) implements SignInEvent {}

    record SessionsEnded(List<Octets> sessions, End end) implements SignInEvent {}

    record PendingDropped(List<Octets> pending) implements SignInEvent {}

    record NameUnlocked(OperatorId name) implements SignInEvent {}

    /** Replaces any earlier password. */
    record BreakGlassCreated(long atMillis, PasswordVerifier verifier) implements SignInEvent {}

    record BreakGlassDisabled(long atMillis) implements SignInEvent {}

    /** Consumers of events raise an alert for this one. */
    record BreakGlassUsed(long atMillis, String source) implements SignInEvent {}

    /** Why a session ended. */
    enum End {
        SIGNED_OUT(1),
        EXPIRED(2),
        PROVIDER(3),
        OFFICER(4),
        TOO_MANY(5);

        private final int id;

        End(int id) {
            this.id = id;
        }

        /** The number used in persisted records. Numbers are never reused. */
        public int id() {
            return id;
        }
    }
}
