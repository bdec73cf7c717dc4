package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.limit.SharedBlock;
import io.craton.hsm.core.token.EncryptionLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node's reserved AES-GCM encryptions. They are lost in a crash. */
final class Encryptions {
    private record Block(long next, long end) {}

    private static final long SHARED_FROM = 15 * World.SECOND;

    private final World world;
    private final Node node;
    private final Map<Octets, Block> blocks = new HashMap<>();
    private final Map<Long, Octets> asks = new HashMap<>();
    private @Nullable SharedBlock shared;

    Encryptions(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void encrypt(Message.Encrypt it) {
        Block block = blocks.getOrDefault(it.key(), new Block(0, 0));
        long end = Math.min(block.end(), block.next() + it.times());
        for (long number = block.next(); number < end; number++) {
            world.invariants().encrypted(it.key(), number);
        }
        blocks.put(it.key(), new Block(end, block.end()));
        encryptFromSharedBlock(it.key(), it.times() - (end - block.next()));
        if (end == block.end() && !asks.containsValue(it.key())) {
            ask(it.key());
        }
    }

    /** Nodes ask late, so that some keys are already exhausted. */
    private void encryptFromSharedBlock(Octets key, long times) {
        if (shared == null) {
            if (world.now() > SHARED_FROM && !asks.containsValue(EncryptionLedger.ANY_KEY)) {
                ask(EncryptionLedger.ANY_KEY);
            }
            return;
        }
        for (long i = 0; i < times && shared.take(key) != SharedBlock.Grant.DENIED; i++) {
            world.invariants().encryptedFromSharedBlock(key);
        }
    }

    void reserved(Message.ReservedForAnyKey it) {
        if (asks.remove(it.ask()) != null) {
            shared = new SharedBlock(
                    it.count(), world.deviates(Deviation.EXHAUSTED_KEY_USES_SHARED_BLOCK) ? List.of() : it.exhausted());
        }
    }

    private void ask(Octets key) {
        long ask = world.nextUnique();
        asks.put(ask, key);
        node.raft().leaderHint().ifPresent(leader -> node.send(leader, new Message.Reserve(node.index(), ask, key)));
        node.after(World.SECOND, _ -> asks.remove(ask));
    }

    void reserved(Message.Reserved it) {
        Octets key = asks.remove(it.ask());
        if (key != null) {
            blocks.put(key, new Block(it.first(), it.first() + it.count()));
        }
    }
}
