package io.craton.hsm.core.object.stateful;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a stateful private key: one or more levels of Merkle trees, whose leaves are one-time keys. A leaf
 * of the lowest level signs a message, and any other leaf signs the root of a tree below it.
 */
public sealed interface StatefulScheme permits HssScheme, XmssScheme {

    /**
     * The limit of {@link #cost}: about four seconds on a core with SHA extensions. The client library waits ten
     * seconds for a signature before it tries another node.
     */
    long MAX_COST = 50_000_000;

    /** Indices must fit a long. This is also the greatest height of XMSS^MT. */
    int MAX_HEIGHT = 60;

    /** The longest signature of the wire protocol. */
    int MAX_SIGNATURE_BYTES = 65_536;

    KeyType keyType();

    TreeHash hash();

    /** The height of the trees on each level, from the top. */
    List<Integer> heights();

    /** The work to compute one leaf on this level, in blocks of SHA-256. */
    long leafCost(int level);

    int signatureBytes();

    /** The attributes that select this scheme in a private key. */
    Attributes attributes();

    /** The name for operators, such as {@code H10/W8+H5/W8} or {@code XMSS-SHA2_10_256}. */
    String name();

    default int totalHeight() {
        return heights().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of signatures that a key can create. Defined only if the scheme {@linkplain #isSupported is supported}. */
    default long signatures() {
        return 1L << totalHeight();
    }

    /**
     * The work of the first signature on a node, in blocks of SHA-256. It needs one tree of each level, and trees
     * below the top are computed twice to detect faults.
     */
    default long cost() {
        long cost = 0;
        for (int level = 0; level < heights().size(); level++) {
            cost += (leafCost(level) << heights().get(level)) * (level == 0 ? 1 : 2);
        }
        return cost;
    }

    /** Whether keys of this scheme can be generated. Signatures of other schemes can still be verified. */
    default boolean isSupported() {
        return cost() <= MAX_COST && totalHeight() <= MAX_HEIGHT && signatureBytes() <= MAX_SIGNATURE_BYTES;
    }

    /**
     * The scheme that a key's attributes select. Empty for other key types, for invalid parameters, and for an HSS
     * public key, which describes only its top level.
     */
    static Optional<StatefulScheme> of(Attributes key) {
        return key.keyType()
                .filter(KeyType::isStateful)
                .flatMap(type -> type == KeyType.HSS
                        ? HssScheme.of(key)
                        : key.number(AttributeType.PARAMETER_SET).flatMap(number -> XmssScheme.of(type, number)));
    }

    /** The scheme with this {@link #name}, in any case. */
    static Optional<StatefulScheme> named(KeyType type, String name) {
        return (type == KeyType.HSS ? HssScheme.named(name) : XmssScheme.named(type, name))
                .map(StatefulScheme.class::cast);
    }
}
