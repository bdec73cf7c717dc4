package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.lease.Revocation;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The edges of all nodes, as the holders of one token's leases.
 *
 * @param token gets their confirmations
 */
record LeaseHolders(TokenEnvironment environment, SlotId slot, Tenure tenure, ActorRef<TokenMessage> token)
        implements Revocations.Holders {
    @Override
    public List<String> nodes() {
        return environment.nodes().get();
    }

    @Override
    public boolean isEligible(String node) {
        Consensus consensus = environment.consensus();
        return consensus.isVoter(consensus.groupOf(slot), node) && !consensus.hasLost(node);
    }

    @Override
    public boolean coversEarlierHolders(Set<String> heard) {
        return environment
                .consensus()
                .coversEarlierHolders(environment.consensus().groupOf(slot), heard);
    }

    /** The voters know only of earlier terms, and not of an actor that has failed in this one. */
    @Override
    public OptionalLong predecessorsStoppedNanos() {
        Consensus consensus = environment.consensus();
        return tenure.isRestart()
                ? OptionalLong.empty()
                : consensus.earlierTermsEndedNanos(consensus.groupOf(slot), tenure.term());
    }

    @Override
    public void revoke(String node, Revocation taken) {
        environment.edges().apply(node).tell(new EdgeMessage.Revoke(slot, tenure.term(), taken, token));
    }

    @Override
    public void settled(String node, long stamp) {
        environment.edges().apply(node).tell(new EdgeMessage.Settled(slot, stamp));
    }
}
