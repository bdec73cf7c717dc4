package io.craton.hsm.ops.route;

import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * What a request would do, for its approvers. It is computed again before the change is executed, and the change is
 * refused if it differs. It must therefore not contain facts that change by themselves, such as a number of sessions.
 *
 * @param words an imperative sentence without a full stop, with names and consequences; no secrets
 * @param basis a digest of further facts that the approval depends on; empty if there are none
 * @param mayBeReworded whether the basis alone says what the change does
 */
public record ChangeSummary(String words, String basis, boolean mayBeReworded) {
    private static final int BASIS_BYTES = 16;

    public ChangeSummary(String words, String basis) {
        this(words, basis, false);
    }

    public static ChangeSummary of(String words) {
        return new ChangeSummary(words, "");
    }

    /** Ties the approval to {@code facts}, whose {@code toString} must be the same on every node. */
    public ChangeSummary basedOn(Object facts) {
        byte[] digest = Sha256.newDigest().digest((basis + facts).getBytes(StandardCharsets.UTF_8));
        return new ChangeSummary(words, HexFormat.of().formatHex(digest, 0, BASIS_BYTES), mayBeReworded);
    }

    /** For words with a name that may be unreadable when the change is executed. */
    public ChangeSummary decidedByBasis() {
        return new ChangeSummary(words, basis, true);
    }
}
