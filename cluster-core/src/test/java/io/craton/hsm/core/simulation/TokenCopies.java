package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.SlotId;
import java.util.ArrayList;
import java.util.List;

/**
 * The copies of each token on one node: at most one current copy, and deposed copies that have not noticed yet. A
 * message can reach any live copy, as it could in a mailbox.
 */
final class TokenCopies {
    private final World world;
    private final Node node;
    private final List<TokenCopy> living = new ArrayList<>();

    TokenCopies(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void ready(long term) {
        world.slots().forEach(slot -> start(slot, term, false));
    }

    private void start(SlotId slot, long term, boolean isRestart) {
        living.add(new TokenCopy(world, node, this, term, slot, isRestart));
    }

    /** The copies stop after a delay. */
    void deposed() {
        for (TokenCopy copy : List.copyOf(living)) {
            node.after(world.between(0, 8 * World.SECOND), _ -> stop(copy));
        }
    }

    private void stop(TokenCopy copy) {
        copy.stop();
        living.remove(copy);
    }

    /** The current copy fails and restarts, possibly with its last write still in flight. */
    void restart() {
        living.stream().filter(this::isPresent).findFirst().ifPresent(this::failed);
    }

    void failed(TokenCopy copy) {
        stop(copy);
        node.after(world.between(0, 10 * World.MILLI), _ -> {
            if (isPresent(copy) && of(copy.slot()).stream().noneMatch(this::isPresent)) {
                start(copy.slot(), copy.term(), true);
            }
        });
    }

    private boolean isPresent(TokenCopy copy) {
        return node.raft().isLeader() && node.raft().term() == copy.term();
    }

    boolean isServing() {
        return !living.isEmpty();
    }

    void receive(Message.ForToken message) {
        List<TokenCopy> copies = of(message.slot());
        if (!copies.isEmpty()) {
            copies.get(world.pick(copies.size())).receive(message);
        }
    }

    private List<TokenCopy> of(SlotId slot) {
        return living.stream().filter(copy -> copy.slot().equals(slot)).toList();
    }
}
