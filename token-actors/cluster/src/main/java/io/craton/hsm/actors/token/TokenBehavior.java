package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.ShardMessage;
import io.craton.hsm.actors.shard.SlotBehavior;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** What the leader of a token group runs: an actor for each slot that is used, and the list of these slots. */
public final class TokenBehavior implements SlotBehavior<TokenMessage> {
    private final TokenEnvironment environment;

    /** See {@link SealedRecords#requireReadable}. At most one entry for each slot. */
    private final Map<String, Octets> unreadable = new ConcurrentHashMap<>();

    public TokenBehavior(TokenEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Behavior<TokenMessage> create(SlotId slot, Tenure tenure, ActorContext<ShardMessage> guardian) {
        return TokenActor.create(environment, slot, tenure, unreadable);
    }

    @Override
    public boolean answerForGroup(TokenMessage message, int group, long term) {
        if (message instanceof TokenMessage.ListSlots(ActorRef<TokenReply> replyTo)) {
            environment.directory().answer(group, term, replyTo);
            return true;
        }
        return false;
    }
}
