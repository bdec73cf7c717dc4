package io.craton.hsm.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The replicated audit state, including events from misbehaving nodes. */
class AuditTreeTest {
    private static final Octets HASH = MerkleHash.ofNothing();

    private final NoteSigner one = NoteSigner.generate("demo/n1", new SecureRandom());
    private final NoteSigner two = NoteSigner.generate("demo/n2", new SecureRandom());
    private final AuditTree joined = after(
            AuditTree.EMPTY, new AuditTreeEvent.Joined("n1", one.key()), new AuditTreeEvent.Joined("n2", two.key()));

    private static AuditTree after(AuditTree tree, AuditTreeEvent... events) {
        AuditTree next = tree;
        for (AuditTreeEvent event : events) {
            assertThat(AuditTreeCodec.decodeEvent(AuditTreeCodec.encodeEvent(event)))
                    .isEqualTo(event);
            next = next.after(event);
            assertThat(AuditTreeCodec.decode(AuditTreeCodec.encode(next))).isEqualTo(next);
        }
        return next;
    }

    private static Octets head(long sequence) {
        return MerkleHash.ofLeaf(new byte[] {(byte) sequence});
    }

    private static AuditTreeEvent.Anchored anchor(String node, NoteSigner signer, long first, long last) {
        Anchor anchor = new Anchor(node, first, last, head(first - 1), head(last), HASH, Instant.EPOCH);
        return new AuditTreeEvent.Anchored(anchor.sign(signer));
    }

    @Test
    void acceptsAnchorsThatContinueTheirNodesLast() {
        AuditTree tree = after(joined, anchor("n1", one, 1, 5), anchor("n2", two, 1, 2), anchor("n1", one, 6, 6));
        assertThat(tree.size()).isEqualTo(3);
        assertThat(tree.log("n1").orElseThrow().last()).isEqualTo(6);
        assertThat(tree.range().root())
                .isEqualTo(CompactRange.EMPTY
                        .plus(tree.recent().get(0).leaf())
                        .plus(tree.recent().get(1).leaf())
                        .plus(tree.recent().get(2).leaf())
                        .root());
    }

    @Test
    void acceptsARepeatedAnchorOnce() {
        AuditTreeEvent anchor = anchor("n1", one, 1, 5);
        assertThat(after(joined, anchor, anchor)).isEqualTo(after(joined, anchor));
    }

    @Test
    void marksANodeThatVouchesForAnotherHistory() {
        AuditTree tree = after(joined, anchor("n1", one, 1, 5));
        for (AuditTreeEvent other :
                List.of(anchor("n1", one, 4, 7), anchor("n1", one, 7, 8), anchor("n1", one, 1, 3))) {
            AuditTree marked = after(tree, other);
            assertThat(marked.size()).isEqualTo(1);
            assertThat(marked.log("n1").orElseThrow().broken()).startsWith("vouched for its records up to 5, and then");
            assertThat(after(marked, anchor("n1", one, 6, 7)).size()).isEqualTo(1);
            assertThat(after(marked, anchor("n2", two, 1, 2)).size()).isEqualTo(2);
        }
    }

    @Test
    void rejectsANodeThatImpersonatesAnother() {
        AuditTree tree = after(joined, anchor("n1", one, 1, 5));
        assertThat(after(
                        tree,
                        anchor("n1", two, 6, 7),
                        anchor("n1", two, 1, 2),
                        anchor("n3", two, 1, 2),
                        new AuditTreeEvent.Joined("n1", two.key())))
                .isEqualTo(tree);
    }

    @Test
    void letsANodeRestartIfConfigured() {
        AuditTree marked = after(joined, anchor("n1", one, 1, 5), anchor("n1", one, 1, 3));
        NoteSigner next = NoteSigner.generate("demo/n1", new SecureRandom());
        AuditTree renewed = after(
                marked,
                new AuditTreeEvent.Renewed("n1"),
                new AuditTreeEvent.Joined("n1", next.key()),
                anchor("n1", next, 1, 4));
        assertThat(renewed.size()).isEqualTo(2);
        assertThat(renewed.log("n1").orElseThrow().broken()).isEmpty();
    }

    @Test
    void collectsTheSignaturesOfNodesUnderACheckpoint() {
        AuditTree tree = after(joined, anchor("n1", one, 1, 5), new AuditTreeEvent.Proposed("demo"));
        Checkpoint open = tree.checkpoint().checkpoint();
        assertThat(open).isEqualTo(new Checkpoint("demo", 1, tree.range().root()));
        AuditTreeEvent signed = new AuditTreeEvent.Cosigned(1, open.cosign(one, 10));
        AuditTree both = after(tree, signed, signed, new AuditTreeEvent.Cosigned(1, open.cosign(two, 11)));
        assertThat(both.checkpoint().signers(List.of(one.key(), two.key()))).containsExactly(one.key(), two.key());
        assertThat(both.checkpoint().signatures()).hasSize(2);

        NoteSigner stranger = NoteSigner.generate("demo/n3", new SecureRandom());
        Checkpoint other = new Checkpoint("demo", 1, HASH);
        assertThat(after(
                        tree,
                        new AuditTreeEvent.Cosigned(1, open.cosign(stranger, 10)),
                        new AuditTreeEvent.Cosigned(1, other.cosign(one, 10)),
                        new AuditTreeEvent.Cosigned(2, open.cosign(one, 10)),
                        new AuditTreeEvent.Proposed("demo")))
                .isEqualTo(tree);
    }

    @Test
    void forgetsOldAnchorsAndKeepsTheTree() {
        AuditTree tree = joined;
        CompactRange range = CompactRange.EMPTY;
        for (int i = 1; i <= AuditTree.MAX_RECENT + 10; i++) {
            AuditTreeEvent.Anchored next = anchor("n1", one, i, i);
            range = range.plus(next.anchor().leaf());
            tree = tree.after(next);
        }
        assertThat(tree.recent()).hasSize(AuditTree.MAX_RECENT);
        assertThat(tree.range()).isEqualTo(range);
        assertThat(AuditTreeCodec.decode(AuditTreeCodec.encode(tree))).isEqualTo(tree);
    }

    @Test
    void refusesBytesThatAreNotATree() {
        byte[] whole = AuditTreeCodec.encode(after(joined, anchor("n1", one, 1, 5)));
        Stream.iterate(0, length -> length + 7)
                .limit(whole.length / 7)
                .forEach(length -> assertThatThrownBy(() -> AuditTreeCodec.decode(Arrays.copyOf(whole, length)))
                        .isInstanceOf(CorruptRecordException.class));
        assertThatThrownBy(() -> AuditTreeCodec.decode(Arrays.copyOf(whole, whole.length + 1)))
                .isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> AuditTreeCodec.decodeEvent(new byte[] {1, 99}))
                .isInstanceOf(CorruptRecordException.class);
    }
}
