package io.craton.hsm.crypto.stateful;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.Leaf;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.object.stateful.HssScheme;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.engine.OctetKeyPrimitives;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class StatefulPrivateKeyTest {

    private static final byte[] MESSAGE = {1};

    /** Trees are cached by public key, which does not include the lower levels. So no other test may have this seed. */
    private static final TestKey HSS =
            new TestKey(TestKey.scheme("H5/W2+H5/W2"), TestKey.counting(100, 32), TestKey.counting(200, 16));

    /** A tree whose nodes are sums, and that counts its leaves. */
    private static final class Sums implements OneTimeKeys {
        private final int height;
        private final IntUnaryOperator valueByCall;
        private int calls;

        Sums(int height, IntUnaryOperator valueByCall) {
            this.height = height;
            this.valueByCall = valueByCall;
        }

        @Override
        public int height() {
            return height;
        }

        @Override
        public byte[] leaf(int index) {
            return ByteBuffer.allocate(4)
                    .putInt(index + valueByCall.applyAsInt(calls++))
                    .array();
        }

        @Override
        public byte[] parent(int level, int index, byte[] left, byte[] right) {
            return ByteBuffer.allocate(4)
                    .putInt(ByteBuffer.wrap(left).getInt()
                            + ByteBuffer.wrap(right).getInt())
                    .array();
        }

        @Override
        public void close() {}
    }

    @Test
    void anUpperOneTimeKeyCreatesTheSameSignatureOnEveryNode() {
        HssScheme scheme = (HssScheme) HSS.scheme;
        int upperBytes = scheme.signatureBytes() - scheme.levels().getLast().signatureBytes();
        Hypertree hypertree = Hypertree.of(scheme);

        byte[] here = hypertree.sign(HSS.secret, HSS.open.value(), new TreeCache(), 64, MESSAGE);
        byte[] there = hypertree.sign(HSS.secret, HSS.open.value(), new TreeCache(), 95, new byte[] {2});

        assertThat(Arrays.mismatch(here, there)).isGreaterThanOrEqualTo(upperBytes);
        assertThat(HSS.sign(64, MESSAGE)).isEqualTo(here);
    }

    @Test
    void signsOnlyWithAnIndexOfTheKey() {
        assertThat(HSS.sign(Modules.all(), None.NONE, MESSAGE))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_PARAM_INVALID));
        assertThat(HSS.sign(Modules.all(), new Leaf(1023), MESSAGE).isDone()).isTrue();
        assertThat(HSS.sign(Modules.all(), new Leaf(1024), MESSAGE).isDone()).isFalse();
        assertThat(HSS.sign(Modules.all(), new Leaf(-1), MESSAGE).isDone()).isFalse();
    }

    @Test
    void withholdsASignatureThatDoesNotVerify() {
        TestKey damaged = TestKey.counting("H5/W1");
        damaged.secret[0] ^= 1;

        assertThat(damaged.sign(Modules.all(), new Leaf(0), MESSAGE)).isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        try (UsableKey key = damaged.load(Modules.all())) {
            assertThat(OctetKeyPrimitives.matchesPublicKey(key)).isFalse();
        }
    }

    @Test
    void refusesALowerTreeWhoseTwoComputationsDiffer() {
        TreeCache.Position lower = new TreeCache.Position(Octets.EMPTY, 1, 0);

        assertThatIllegalStateException()
                .isThrownBy(() -> new TreeCache().tree(lower, new Sums(5, call -> call == 7 ? 1 : 0)));
    }

    @Test
    void keepsTheTreesThatWereUsedLast() {
        TreeCache cache = new TreeCache();
        Sums keys = new Sums(0, _ -> 0);
        for (int tree = 0; tree < TreeCache.MAX_TREES; tree++) {
            cache.tree(new TreeCache.Position(Octets.EMPTY, 0, tree), keys);
        }
        cache.tree(new TreeCache.Position(Octets.EMPTY, 0, 0), keys);
        assertThat(keys.calls).isEqualTo(TreeCache.MAX_TREES);

        cache.tree(new TreeCache.Position(Octets.EMPTY, 0, TreeCache.MAX_TREES), keys);
        cache.tree(new TreeCache.Position(Octets.EMPTY, 0, 1), keys);

        assertThat(keys.calls).isEqualTo(TreeCache.MAX_TREES + 2);
    }

    @Test
    void computesTheLowerNodesOfATallTreeForEachPath() {
        Sums keys = new Sums(15, _ -> 0);
        MerkleTree tree = MerkleTree.of(keys);
        ByteBuffer path = ByteBuffer.allocate(15 * 4);

        tree.writePath(keys, 12_345, path);

        assertThat(keys.calls).isEqualTo((1 << 15) + 31);
        int[] siblings = new int[15];
        path.flip().asIntBuffer().get(siblings);
        assertThat(12_345 + Arrays.stream(siblings).sum())
                .isEqualTo(ByteBuffer.wrap(tree.root()).getInt());
    }

    @Test
    void refusesEveryChangeOfASignature() {
        TestKey xmss = TestKey.counting("XMSSMT-SHA2_20/4_192");
        for (TestKey key : List.of(HSS, TestKey.counting("H5/W2"), xmss)) {
            byte[] signature = key.sign(21, MESSAGE);
            for (CryptoModule module :
                    key != xmss ? List.of(Modules.all(), Modules.approved()) : List.of(Modules.all())) {
                assertThat(key.verify(module, MESSAGE, signature)).isEqualTo(Outcome.OK);
                assertThat(key.verify(module, new byte[0], signature))
                        .isEqualTo(Outcome.refused(Fault.SIGNATURE_INVALID));
                for (int length : new int[] {0, 5, signature.length - 1, signature.length + 1}) {
                    assertThat(key.verify(module, MESSAGE, Arrays.copyOf(signature, length)))
                            .isEqualTo(Outcome.refused(Fault.SIGNATURE_LEN_RANGE));
                }
                for (int at = 0; at < signature.length; at += at < 16 ? 1 : 211) {
                    byte[] changed = signature.clone();
                    changed[at] ^= (byte) 0x80;
                    assertThat(key.verify(module, MESSAGE, changed))
                            .as("%s, byte %d", key.mechanism, at)
                            .isEqualTo(Outcome.refused(Fault.SIGNATURE_INVALID));
                }
            }
        }
    }

    @Test
    void approvedModeNeitherGeneratesNorSigns() {
        KeyPairParameters wanted = new KeyPairParameters.Stateful(HSS.scheme);

        assertThat(Modules.approved().generateKeyPair(Mechanism.HSS_KEY_PAIR_GEN, wanted))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
        assertThat(HSS.sign(Modules.approved(), new Leaf(0), MESSAGE))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
        done(Modules.all().generateKeyPair(Mechanism.HSS_KEY_PAIR_GEN, wanted))
                .privateMaterial()
                .close();
    }
}
