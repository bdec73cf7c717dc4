package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.actors.view.TokenSlots;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.rotation.RotationRefusal;
import io.craton.hsm.core.rotation.Successor;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.RotationCommand;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Rotates the keys of tokens and lists them for the inventory. The caller checks permissions and logins. Methods block
 * until their deadline. Thread-safe.
 */
public final class RotationService {
    private final TokenClient tokens;
    private final SuccessorFactory successors;
    private final int slots;

    /** The answer of a token. */
    public sealed interface Reply<T> {
        record Done<T>(T value) implements Reply<T> {}

        /** Nothing was changed. */
        record Refused<T>(RotationRefusal reason) implements Reply<T> {}

        /** A change may have been made. */
        record Failed<T>(Fault fault) implements Reply<T> {}

        default <R> Reply<R> then(Function<T, Reply<R>> next) {
            return switch (this) {
                case Done<T>(T value) -> next.apply(value);
                case Refused<T>(RotationRefusal reason) -> new Refused<>(reason);
                case Failed<T>(Fault fault) -> new Failed<>(fault);
            };
        }
    }

    public RotationService(TokenClient tokens, SuccessorFactory successors, int slots) {
        this.tokens = tokens;
        this.successors = successors;
        this.slots = slots;
    }

    public int slots() {
        return slots;
    }

    /** The slots that may hold a token. Blocks until the deadline at most. */
    public TokenSlots tokenSlots(long deadlineNanos) {
        return tokens.slots(deadlineNanos);
    }

    /** Generates the successor of the current version {@code key}, and returns all versions. */
    public Reply<TokenReply.Versions> rotate(
            SlotId slot,
            ObjectHandle key,
            long overlapMillis,
            RotationCommand.Staging staging,
            KeyUser by,
            long deadlineNanos) {
        return rotate(
                slot,
                key,
                false,
                deadlineNanos,
                (plan, objects) -> new RotationCommand.Rotate(key, false, overlapMillis, staging, plan, objects, by));
    }

    /** Like {@link #rotate}, as the key's schedule says. */
    public Reply<TokenReply.Versions> rotateIfDue(SlotId slot, ObjectHandle key, long deadlineNanos) {
        return rotate(
                slot,
                key,
                true,
                deadlineNanos,
                (plan, objects) -> new RotationCommand.Rotate(
                        key, true, 0, RotationCommand.Staging.IF_NEEDED, plan, objects, KeyUser.of(Caller.NODE)));
    }

    private Reply<TokenReply.Versions> rotate(
            SlotId slot,
            ObjectHandle key,
            boolean isScheduled,
            long deadlineNanos,
            BiFunction<Successor, List<NewObject>, RotationCommand> command) {
        Octets id = successors.newId();
        return ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.PlanSuccessor(key, isScheduled, id, replyTo),
                        TokenReply.Planned.class)
                .then(planned -> switch (successors.generate(slot, planned.plan(), deadlineNanos)) {
                    case Outcome.Done<List<NewObject>>(List<NewObject> objects) ->
                        change(slot, command.apply(planned.plan(), objects), deadlineNanos);
                    case Outcome.Refused<List<NewObject>>(Fault fault) -> new Reply.Failed<>(fault);
                });
    }

    /** Returns all versions of the key after the change. */
    public Reply<TokenReply.Versions> change(SlotId slot, RotationCommand command, long deadlineNanos) {
        return ask(
                slot,
                deadlineNanos,
                replyTo -> new TokenMessage.ChangeRotation(command, replyTo),
                TokenReply.Versions.class);
    }

    public Reply<TokenReply.Versions> versions(SlotId slot, ObjectHandle key, long deadlineNanos) {
        return ask(
                slot, deadlineNanos, replyTo -> new TokenMessage.ListVersions(key, replyTo), TokenReply.Versions.class);
    }

    public Reply<TokenReply.DueRotations> due(SlotId slot, long deadlineNanos) {
        return ask(slot, deadlineNanos, TokenMessage.ListDueRotations::new, TokenReply.DueRotations.class);
    }

    /** At most {@code limit} keys after a handle. The page may be short or empty without being the last. */
    public Reply<TokenReply.Inventory> inventory(SlotId slot, ObjectHandle after, int limit, long deadlineNanos) {
        return ask(
                slot,
                deadlineNanos,
                replyTo -> new TokenMessage.ListInventory(after, limit, replyTo),
                TokenReply.Inventory.class);
    }

    private <R> Reply<R> ask(
            SlotId slot, long deadlineNanos, Function<ActorRef<TokenReply>, TokenMessage> message, Class<R> expected) {
        if (slot.value() >= slots) {
            return new Reply.Failed<>(Fault.SLOT_ID_INVALID);
        }
        return switch (tokens.ask(slot, deadlineNanos, message)) {
            case TokenReply.Refusal(Fault fault) -> new Reply.Failed<>(fault);
            case TokenReply.RotationRefused(RotationRefusal reason) -> new Reply.Refused<>(reason);
            case TokenReply other -> new Reply.Done<>(expected.cast(other));
        };
    }
}
