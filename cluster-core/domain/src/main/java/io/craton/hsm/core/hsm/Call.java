package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import java.util.Optional;

/**
 * The context of a request: its principal, number and deadline.
 *
 * @param application the process or operator session that owns the sessions and request numbers
 * @param oldestUnanswered the application's lowest unanswered request number; results below it may be discarded
 * @param deadlineNanos in terms of {@link System#nanoTime}
 * @param moves increases whenever the application switches nodes; after a move it must see what it did before
 * @param content a digest of a change, without its secrets, used to reject a different change with the same number;
 *     empty if the caller never reuses a number
 * @param retry set if the result is that of an earlier attempt
 * @param receipts whether a change may be answered with a receipt, and that receipt
 * @param names the names of the caller and of the objects that the call used, and the state of its key
 * @param indicator whether the call was an approved service
 * @param client the request that this call is a part of, if its client has given it an ID
 */
public record Call(
        Principal principal,
        ApplicationId application,
        long sequence,
        long oldestUnanswered,
        long deadlineNanos,
        long moves,
        Optional<Octets> content,
        RetryMark retry,

        ReceiptMark receipts,
        CallNames names,

        IndicatorMark indicator,
        Optional<ClientRequest> client) {
    public Call {
        if (sequence < 1 || oldestUnanswered < 0 || oldestUnanswered > sequence || moves < 0) {
            throw new IllegalArgumentException(
                    "request " + sequence + ", oldest unanswered " + oldestUnanswered + ", moves " + moves);
        }
    }

    /** A call that does not accept a receipt yet. */
    public Call(
            Principal principal,
            ApplicationId application,
            long sequence,
            long oldestUnanswered,
            long deadlineNanos,
            long moves,
            Optional<Octets> content,
            RetryMark retry) {
        this(
                principal,
                application,
                sequence,
                oldestUnanswered,
                deadlineNanos,
                moves,
                content,
                retry,
                new ReceiptMark(),
                new CallNames(principal.caller()),
                new IndicatorMark(),
                Optional.empty());
    }

    /** A call whose number the caller never reuses. */
    public Call(
            Principal principal,
            ApplicationId application,
            long sequence,
            long oldestUnanswered,
            long deadlineNanos,
            long moves) {
        this(
                principal,
                application,
                sequence,
                oldestUnanswered,
                deadlineNanos,
                moves,
                Optional.empty(),
                new RetryMark());
    }

    public AccessPolicy policy() {
        return principal.policy();
    }

    /** A call with the same principal and number, but with another deadline and without the marks of this one. */
    public Call until(long otherDeadlineNanos) {
        return new Call(principal(), application, sequence, oldestUnanswered, otherDeadlineNanos, moves);
    }

    /** The same call, with the same marks. */
    public Call partOf(ClientRequest request) {
        return new Call(
                principal,
                application,
                sequence,
                oldestUnanswered,
                deadlineNanos,
                moves,
                content,
                retry,
                receipts,
                names,
                indicator,
                Optional.of(request));
    }

    /** A call of an operator or a node for a request that needs no session, and so no request number. */
    public static Call withoutSession(Principal principal, long deadlineNanos) {
        return new Call(
                principal, new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES])), 1, 1, deadlineNanos, 0);
    }

    public RequestId request() {
        return new RequestId(application, sequence);
    }

    /** Nanoseconds left, 0 once the deadline has passed. */
    public long remainingNanos() {
        return Math.max(0, deadlineNanos - System.nanoTime());
    }
}
