package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenRestore;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads and writes whole tokens, for token backups. The caller checks the slot. Thread-safe; every
 * method blocks.
 */
public final class TokenBackupAccess {
    private static final Duration REPLICA_PAUSE = Duration.ofMillis(200);

    /** Of one step of a restore. It leaves time for an election and the replay of a large token. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    private final TokenClient tokens;
    private final Consensus consensus;
    private final ClusterKey clusterKey;
    private final LoginSecretService loginSecrets;

    public TokenBackupAccess(
            TokenClient tokens, Consensus consensus, ClusterKey clusterKey, LoginSecretService loginSecrets) {
        this.clusterKey = clusterKey;
        this.tokens = tokens;
        this.consensus = consensus;
        this.loginSecrets = loginSecrets;
    }

    /** What the leader of the token decides about a step. */
    public static Decision<TokenEvent> decide(TokenState state, TokenMessage.RestoreToken step) {
        return TokenEventCodec.decode(step.event().toByteArray()) instanceof TokenEvent.Restoring event
                ? TokenRestore.decide(state, event, step.following())
                : Decision.refused(Fault.ARGUMENTS_BAD);
    }

    /** See {@link TokenJournal#pin}. */
    public TokenJournal.Pinned pin(SlotId slot) {
        return TokenJournal.pin(consensus, clusterKey, slot);
    }

    /**
     * One consistent state of the token in which the application is logged in as the user. It therefore has every change
     * that was acknowledged before the login. The leader is not involved, so applications notice nothing.
     * The caller closes it.
     */
    public Outcome<TokenJournal.Pinned> read(SlotId slot, ApplicationId user, long deadlineNanos) {
        do {
            TokenJournal.Pinned pinned = pin(slot);
            if (pinned.state().login(user).equals(Optional.of(Role.USER))) {
                return Outcome.done(pinned);
            }
            pinned.close();
            LockSupport.parkNanos(REPLICA_PAUSE.toNanos());
        } while (deadlineNanos - System.nanoTime() > 0);
        return Outcome.refused(Fault.DEVICE_ERROR);
    }

    /** The data key of a state from {@link #read}, which the caller closes. Empty if the login has ended since. */
    public Optional<DataKey> dataKey(TokenState state) {
        return loginSecrets.dataKey(state);
    }

    /** Lets the token record that its objects in this state are about to leave it. */
    public boolean announceBackup(TokenState state) {
        return state.objects().isEmpty()
                || tokens.ask(
                                state.slot(),
                                System.nanoTime() + STEP_TIMEOUT.toNanos(),
                                replyTo -> new TokenMessage.Change(
                                        new TokenCommand.Duplicate(ObjectHandle.ofToken(state.objectCounter()), true),
                                        replyTo))
                        .isDone();
    }

    /** Begins a restore. Returns the handle that follows the reserved ones; see {@link TokenRestore#decide}. */
    public Outcome<ObjectHandle> begin(SlotId slot, RequestId by, int handles) {
        return commit(slot, by, ObjectHandle.ofToken(1), new RestoreStep.Begin(handles))
                .map(result -> ((Result.Objects) result).handles().getFirst());
    }

    /** @param following the result of {@link #begin} */
    public Outcome<Result> commit(SlotId slot, RequestId by, ObjectHandle following, RestoreStep step) {
        Octets event = Octets.wrap(TokenEventCodec.encode(new TokenEvent.Restoring(by, step)));
        return tokens.ask(
                        slot,
                        System.nanoTime() + STEP_TIMEOUT.toNanos(),
                        replyTo -> new TokenMessage.RestoreToken(event, following, replyTo))
                .map(TokenReply.Answer::result);
    }
}
