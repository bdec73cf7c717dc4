package io.craton.hsm.core.object.stateful;

import java.util.Optional;

/**
 * The parameters of the LMS trees on one level of HSS (RFC 8554, sections 4.1 and 5.1; SP 800-208, section 4).
 *
 * @param height 5, 10, 15, 20 or 25
 * @param winternitz the bits that each hash chain signs: 1, 2, 4 or 8
 */
public record LmsLevel(TreeHash hash, int height, int winternitz) {

    /** The length of the identifier I of a tree. */
    public static final int IDENTIFIER_BYTES = 16;

    private static final int FIRST_LMS_TYPE = 5;
    private static final int HEIGHTS = 5;
    private static final int HEIGHT_STEP = 5;
    private static final int FIRST_LMOTS_TYPE = 1;
    private static final int WIDTHS = 4;

    /** Empty if a type code is unknown, or if the two have different hash functions, which SP 800-208 forbids. */
    public static Optional<LmsLevel> of(long lmsType, long lmotsType) {
        long tree = lmsType - FIRST_LMS_TYPE;
        long leaf = lmotsType - FIRST_LMOTS_TYPE;
        if (tree < 0 || leaf < 0 || tree / HEIGHTS != leaf / WIDTHS || leaf / WIDTHS >= TreeHash.values().length) {
            return Optional.empty();
        }
        int height = HEIGHT_STEP * (int) (tree % HEIGHTS + 1);
        return Optional.of(new LmsLevel(TreeHash.at(tree / HEIGHTS), height, 1 << (leaf % WIDTHS)));
    }

    public int lmsType() {
        return FIRST_LMS_TYPE + HEIGHTS * hash.position() + height / HEIGHT_STEP - 1;
    }

    public int lmotsType() {
        return FIRST_LMOTS_TYPE + WIDTHS * hash.position() + Integer.numberOfTrailingZeros(winternitz);
    }

    /** The number of chains that sign the digest: u in RFC 8554, appendix B. */
    public int digestChains() {
        return hash.bytes() * Byte.SIZE / winternitz;
    }

    /** The number of chains including those of the checksum: p in RFC 8554, appendix B. */
    public int chains() {
        int largestChecksum = ((1 << winternitz) - 1) * digestChains();
        return digestChains() + Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(largestChecksum), winternitz);
    }

    /** The length of an LMS public key: two type codes, the identifier and the root. */
    public int publicBytes() {
        return 2 * Integer.BYTES + IDENTIFIER_BYTES + hash.bytes();
    }

    /** The length of an LMS signature: the leaf number, two type codes, the randomiser, the chains and the path. */
    public int signatureBytes() {
        return 3 * Integer.BYTES + hash.bytes() * (1 + chains() + height);
    }

    String name() {
        return "H" + height + "/W" + winternitz;
    }
}
