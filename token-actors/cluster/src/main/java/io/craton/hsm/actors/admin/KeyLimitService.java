package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitStatus;
import java.util.Optional;

/**
 * Reads and changes the usage limits of keys, without a PIN. Methods block until their deadline. Thread-safe.
 */
public final class KeyLimitService {
    private final TokenAdminService tokens;

    KeyLimitService(TokenAdminService tokens) {
        this.tokens = tokens;
    }

    /** A linearizable read. Only the blocks of nodes that do not answer, or that are in use right now, are still reserved. */
    public Outcome<LimitStatus> status(SlotId slot, ObjectHandle key, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.ReadLimits(key, replyTo),
                        TokenReply.Limits.class)
                .map(TokenReply.Limits::status);
    }

    /**
     * Returns when the change applies on every node. The caller checks that the object is a key.
     *
     * @return also ARGUMENTS_BAD if the change has a {@link LimitChange#problem}, and DEVICE_MEMORY for too many keys
     */
    public Outcome<Outcome.Unit> change(SlotId slot, ObjectHandle key, LimitChange change, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.ChangeLimits(key, change, replyTo),
                        TokenReply.Answer.class)
                .map(_ -> Outcome.Unit.UNIT);
    }

    /**
     * Whether the stateful keys of a token may sign. Refused: TOKEN_NOT_INITIALIZED.
     *
     * @param change turns it on or off first; a signature that has its one-time key by then still completes
     */
    public Outcome<Boolean> statefulSigning(SlotId slot, Optional<Boolean> change, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.StatefulSigning(change, replyTo),
                        TokenReply.StatefulSigningIs.class)
                .map(TokenReply.StatefulSigningIs::isOn);
    }
}
