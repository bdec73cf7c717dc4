package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.rotation.RotationRefusal;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.Optional;

/** A {@link RotationCommand} that waits for its write. Owned by the token actor; not thread-safe. */
final class RotationChange {
    private final TokenMessage.ChangeRotation message;
    private final ObjectVault vault;
    private final ClusterTime time;

    /** Of the latest decision. A change that waits for cached searches is decided again. */
    private Optional<RotationRefusal> refusal = Optional.empty();

    RotationChange(TokenMessage.ChangeRotation message, ObjectVault vault, ClusterTime time) {
        this.message = message;
        this.vault = vault;
        this.time = time;
    }

    Decision<TokenEvent> decide(TokenState state) {
        RotationDecisions.Verdict verdict =
                new RotationDecisions(new TokenKeys(vault, state, time)).decide(message.command());
        refusal = verdict.refusal();
        return new Decision.Accepted<>(verdict.events(), Result.NOTHING);
    }

    /** @param state includes the change */
    Runnable reply(TokenState state, Decision<TokenEvent> decision) {
        if (decision instanceof Decision.Refused<TokenEvent>(Fault fault)) {
            // The token has no room for the limits of the successor.
            return () -> message.replyTo().tell(new TokenReply.Refusal(fault));
        }
        TokenReply reply = refusal.<TokenReply>map(TokenReply.RotationRefused::new)
                .orElseGet(() -> KeyQuestions.versions(
                        new TokenKeys(vault, state, time), message.command().key()));
        return () -> message.replyTo().tell(reply);
    }
}
