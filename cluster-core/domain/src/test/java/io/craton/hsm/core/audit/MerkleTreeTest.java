package io.craton.hsm.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Merkle trees and their proofs (RFC 6962). */
class MerkleTreeTest {
    private static final int MAX_LEAVES = 33;

    /** The leaves and roots that Certificate Transparency's implementations share (transparency-dev/merkle, testonly/constants.go). */
    private static final List<String> LEAVES =
            List.of("", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f");

    private static final List<String> ROOTS = List.of(
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
            "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
            "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
            "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
            "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
            "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
            "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
            "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");

    private static List<Octets> leaves(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> MerkleHash.ofLeaf(new byte[] {(byte) i}))
                .toList();
    }

    private static Octets root(List<Octets> leaves) {
        CompactRange range = CompactRange.EMPTY;
        for (Octets leaf : leaves) {
            range = range.plus(leaf);
        }
        return range.root();
    }

    private static List<Octets> inclusion(List<Octets> leaves, int index) {
        return path(MerkleProofBuilder.ofInclusion(index, leaves.size()), leaves);
    }

    private static List<Octets> growth(List<Octets> leaves, int before) {
        return path(MerkleProofBuilder.ofGrowth(before, leaves.size()), leaves);
    }

    private static List<Octets> path(MerkleProofBuilder maker, List<Octets> leaves) {
        leaves.forEach(maker::accept);
        return maker.path();
    }

    @Test
    void hasTheRootsThatOthersCompute() {
        List<Octets> leaves = LEAVES.stream()
                .map(leaf -> MerkleHash.ofLeaf(HexFormat.of().parseHex(leaf)))
                .toList();
        assertThat(IntStream.rangeClosed(0, leaves.size())
                        .mapToObj(size -> root(leaves.subList(0, size)).toHex()))
                .isEqualTo(ROOTS);
    }

    /**
     * The path to the fourth of seven leaves in the example of RFC 9162, section 2.1.5: [c, g, l], computed here from
     * the leaves.
     */
    @Test
    void provesALeafAsInTheExampleOfTheStandard() {
        List<Octets> d = leaves(7);
        Octets g = MerkleHash.ofNode(d.get(0), d.get(1));
        Octets l = MerkleHash.ofNode(MerkleHash.ofNode(d.get(4), d.get(5)), d.get(6));
        assertThat(inclusion(d, 3)).containsExactly(d.get(2), g, l);
    }

    /**
     * In the same example, the consistency proof from three leaves to seven is [c, d, g, l], and from four leaves it is
     * [l].
     */
    @Test
    void provesGrowthAsInTheExampleOfTheStandard() {
        List<Octets> d = leaves(7);
        Octets g = MerkleHash.ofNode(d.get(0), d.get(1));
        Octets l = MerkleHash.ofNode(MerkleHash.ofNode(d.get(4), d.get(5)), d.get(6));
        assertThat(growth(d, 3)).containsExactly(d.get(2), d.get(3), g, l);
        assertThat(growth(d, 4)).containsExactly(l);
    }

    @Test
    void provesEveryLeafOfEveryTreeAtItsPlaceOnly() {
        for (int size = 1; size <= MAX_LEAVES; size++) {
            List<Octets> leaves = leaves(size);
            Octets root = root(leaves);
            for (int index = 0; index < size; index++) {
                List<Octets> path = inclusion(leaves, index);
                assertThat(MerkleProofs.rootOf(leaves.get(index), index, size, path))
                        .contains(root);
                assertThat(MerkleProofs.rootOf(leaves.get(index), (index + 1) % size, size, path))
                        .satisfies(found ->
                                assertThat(found.equals(Optional.of(root))).isEqualTo(path.isEmpty()));
                for (List<Octets> other : spoiled(path)) {
                    assertThat(MerkleProofs.rootOf(leaves.get(index), index, size, other))
                            .isNotEqualTo(Optional.of(root));
                }
            }
        }
    }

    @Test
    void provesThatATreeOnlyGrew() {
        for (int size = 1; size <= MAX_LEAVES; size++) {
            List<Octets> leaves = leaves(size);
            Octets root = root(leaves);
            for (int before = 1; before <= size; before++) {
                Octets old = root(leaves.subList(0, before));
                Octets other = root(leaves(before + 1).subList(1, before + 1));
                List<Octets> path = growth(leaves, before);
                assertThat(MerkleProofs.isGrowth(before, old, size, root, path)).isTrue();
                assertThat(MerkleProofs.isGrowth(before, other, size, root, path))
                        .isFalse();
                assertThat(MerkleProofs.isGrowth(before, old, size, other, path))
                        .isFalse();
                for (List<Octets> spoiled : spoiled(path)) {
                    assertThat(MerkleProofs.isGrowth(before, old, size, root, spoiled))
                            .isFalse();
                }
            }
        }
        assertThat(MerkleProofs.isGrowth(0, MerkleHash.ofNothing(), 1, root(leaves(1)), List.of()))
                .isFalse();
        assertThat(MerkleProofs.isGrowth(2, root(leaves(2)), 1, root(leaves(1)), List.of()))
                .isFalse();
    }

    /** Too long, too short, and with each of its hashes changed. */
    private static List<List<Octets>> spoiled(List<Octets> path) {
        List<List<Octets>> all = new ArrayList<>();
        all.add(Stream.concat(path.stream(), Stream.of(MerkleHash.ofNothing())).toList());
        for (int i = 0; i < path.size(); i++) {
            List<Octets> changed = new ArrayList<>(path);
            changed.set(i, MerkleHash.ofNode(path.get(i), path.get(i)));
            all.add(changed);
            all.add(path.subList(0, i));
        }
        return all;
    }
}
