package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.DeletionDecisions;
import io.craton.hsm.core.key.rules.TokenConversion;
import io.craton.hsm.core.key.rules.ValueDecisions;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenDeletions;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a token's leader does with its keys unasked: it converts those of version 1.0.0, and erases deleted and expired ones. Not thread-safe. */
final class KeyUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(KeyUpkeep.class);

    private final TokenConversion conversion;
    private final TokenLeader leader;
    private final ObjectVault vault;
    private final Supplier<KeyClock> clock;
    private boolean isConverting;

    KeyUpkeep(TokenConversion conversion, TokenLeader leader, ObjectVault vault, Supplier<KeyClock> clock) {
        this.conversion = conversion;
        this.leader = leader;
        this.vault = vault;
        this.clock = clock;
    }

    /** Whether the message must wait for the conversion. Operators can still look at the token, and nodes keep their leases. */
    boolean holdsBack(TokenState state, TokenMessage.Question<?> message) {
        return conversion.isDue(state)
                && !(message instanceof TokenMessage.Administrative
                        || message instanceof TokenMessage.View
                        || message instanceof TokenMessage.RenewLease
                        || message instanceof TokenMessage.GiveBackLease
                        || message instanceof TokenMessage.NeedsLoginSecret);
    }

    /** Begins the conversion if it is due. The token's private objects must be readable if it has its data key. */
    void convert(TokenState state) {
        if (isConverting || !conversion.isDue(state)) {
            return;
        }
        isConverting = true;
        leader.change(
                now -> conversion.isDue(now)
                        ? new Decision.Accepted<>(conversion.next(vault.keys(now)), Result.NOTHING)
                        : Decision.unchanged(),
                (now, _) -> {
                    isConverting = false;
                    if (now.lifecycles().conversion().isDone()) {
                        LOG.info(
                                "{}: its {} objects are in the format of this version",
                                now.name(),
                                now.objects().size());
                    }
                    convert(now);
                });
    }

    void eraseDue(TokenState state) {
        if (!due(state).equals(Decision.unchanged())) {
            leader.change(this::due, (now, _) -> eraseDue(now));
        }
    }

    private Decision<TokenEvent> due(TokenState state) {
        if (state.deletion().isPresent()) {
            return TokenDeletions.eraseDue(state, clock.get());
        }
        Decision<TokenEvent> erasure = DeletionDecisions.eraseDue(state, clock.get());
        return erasure.equals(Decision.unchanged())
                ? new ValueDecisions(vault.keys(state)).removeExpired(clock.get())
                : erasure;
    }
}
