package io.craton.hsm.actors.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;

/**
 * Joins the actor cluster regardless of the order in which nodes start. The first node in the list forms the cluster if
 * no other answers. Every other node looks for a cluster and forms one only after a delay that grows with its position
 * in the list, so that two nodes do not form one at the same time. A node that is waiting to be added never forms one.
 */
final class ClusterJoin {
    private static final Duration DELAY_PER_POSITION = Duration.ofSeconds(10);

    private ClusterJoin() {}

    static void begin(ActorSystem system, NodeSystemSettings settings) {
        List<Address> inOrder =
                settings.roster().nodes().stream().map(settings::toAddress).toList();
        Cluster cluster = Cluster.get(system);
        cluster.joinSeedNodes(inOrder);
        int place = settings.roster().nodes().indexOf(settings.selfAddress());
        if (place > 0) {
            List<Address> selfFirst = new ArrayList<>(inOrder);
            selfFirst.addFirst(selfFirst.remove(place));
            formLater(system, settings.roster(), selfFirst, DELAY_PER_POSITION.multipliedBy(place));
        }
    }

    private static void formLater(ActorSystem system, Roster roster, List<Address> selfFirst, Duration delay) {
        system.scheduler()
                .scheduleOnce(delay, () -> formIfAlone(system, roster, selfFirst, delay), system.dispatcher());
    }

    /** As its own first seed, a node asks the others once more and forms a cluster if none of them has one. */
    private static void formIfAlone(ActorSystem system, Roster roster, List<Address> selfFirst, Duration delay) {
        Cluster cluster = Cluster.get(system);
        if (cluster.isTerminated() || !cluster.state().members().isEmpty()) {
            return;
        }
        if (roster.hasThisNode()) {
            cluster.joinSeedNodes(selfFirst);
        } else {
            formLater(system, roster, selfFirst, delay);
        }
    }
}
