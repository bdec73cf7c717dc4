package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.SlotId;
import java.util.ArrayList;
import java.util.List;

/**
 * The hosts of each token on one node: at most one current host, and deposed hosts that have not noticed yet. A
 * message can reach any live host, as it could in a mailbox.
 */
final class TokenHosts {
    private final World world;
    private final Node node;
    private final List<TokenHost> living = new ArrayList<>();

    TokenHosts(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void ready(long term) {
        world.slots().forEach(slot -> start(slot, term, false));
    }

    private void start(SlotId slot, long term, boolean isRestart) {
        living.add(new TokenHost(world, node, this, term, slot, isRestart));
    }

    /** The hosts stop after a delay. One mistake shows only if they live until this node leads again. */
    void deposed() {
        long longest = (world.deviates(Deviation.CONFIRMATION_OF_ANOTHER_TERM) ? 80 : 8) * World.SECOND;
        for (TokenHost host : List.copyOf(living)) {
            node.after(world.between(0, longest), _ -> stop(host));
        }
    }

    private void stop(TokenHost host) {
        host.stop();
        living.remove(host);
    }

    /** The current host fails and restarts, possibly with its last write still in flight. */
    void restart() {
        living.stream().filter(this::isPresent).findFirst().ifPresent(this::failed);
    }

    void failed(TokenHost host) {
        stop(host);
        node.after(world.between(0, 10 * World.MILLI), _ -> {
            if (isPresent(host) && of(host.slot()).stream().noneMatch(this::isPresent)) {
                start(host.slot(), host.term(), true);
            }
        });
    }

    private boolean isPresent(TokenHost host) {
        return node.raft().isLeader() && node.raft().term() == host.term();
    }

    boolean areIdle() {
        return living.stream().allMatch(host -> host.leader().isIdle());
    }

    boolean isServing() {
        return !living.isEmpty();
    }

    void receive(Message.ForToken message) {
        List<TokenHost> hosts = of(message.slot());
        if (!hosts.isEmpty()) {
            hosts.get(world.pick(hosts.size())).receive(message);
        }
    }

    private List<TokenHost> of(SlotId slot) {
        return living.stream().filter(host -> host.slot().equals(slot)).toList();
    }
}
