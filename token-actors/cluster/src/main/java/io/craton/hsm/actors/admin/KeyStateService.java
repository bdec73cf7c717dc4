package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.token.Result;
import java.util.List;

/**
 * Reads and changes the states of keys, without a PIN. Methods block until their deadline. Thread-safe.
 */
public final class KeyStateService {
    private final TokenAdminService tokens;

    KeyStateService(TokenAdminService tokens) {
        this.tokens = tokens;
    }

    /** See {@link io.craton.hsm.core.token.KeyStateDecisions#status}. */
    public Outcome<KeyStatus> status(SlotId slot, ObjectHandle key, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.ReadKeyState(key, replyTo),
                        TokenReply.KeyStateRead.class)
                .map(TokenReply.KeyStateRead::status);
    }

    /**
     * Returns when the change is in force on every node. See {@link io.craton.hsm.core.token.KeyStateDecisions#change}.
     */
    public Outcome<List<ObjectHandle>> change(
            SlotId slot, ObjectHandle key, StateChange change, long liftsMillis, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.ChangeKeyState(key, change, liftsMillis, replyTo),
                        TokenReply.Answer.class)
                .map(answer -> ((Result.Objects) answer.result()).handles());
    }

    /** What the token knows about copies and backups of a key. */
    public Outcome<TokenReply.DuplicatesRead> duplicates(SlotId slot, ObjectHandle key, long deadlineNanos) {
        return tokens.ask(
                slot,
                deadlineNanos,
                replyTo -> new TokenMessage.ReadDuplicates(key, replyTo),
                TokenReply.DuplicatesRead.class);
    }

    /** See {@link io.craton.hsm.core.token.KeyStateDecisions#repeat}. */
    public Outcome<Outcome.Unit> repeat(SlotId slot, ObjectHandle key, StateChange change, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.RepeatKeyState(key, change, replyTo),
                        TokenReply.Answer.class)
                .map(_ -> Outcome.Unit.UNIT);
    }
}
