package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.RouteResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** The rules for the labels that operators give to tokens. Applications select a token by its label. */
public final class TokenLabels {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{C}");

    private TokenLabels() {}

    /**
     * Returns the slots if the label is valid and no other reachable token has it.
     *
     * @param own the slot that gets the label; -1 if it is not chosen yet
     */
    static RouteResult<List<SlotView>> check(String label, int own, List<SlotView> slots) {
        // PKCS#11 pads labels with spaces.
        if (label.isEmpty()
                || label.getBytes(StandardCharsets.UTF_8).length > TokenLimits.MAX_LABEL_BYTES
                || !label.equals(label.strip())
                || INVISIBLE.matcher(label).find()) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST,
                    "The label must have 1 to " + TokenLimits.MAX_LABEL_BYTES
                            + " bytes, no control characters, and no spaces at its ends.");
        }
        for (SlotView slot : slots) {
            if (slot.slot() != own
                    && slot.token() != null
                    && label.equals(slot.token().label())) {
                return RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "The token in slot " + slot.slot() + " already has the label " + ChangeSummary.quote(label)
                                + ".");
            }
        }
        return RouteResult.of(slots);
    }

    /** As {@link #check}, but all slots must answer. */
    public static RouteResult<List<SlotView>> checkAll(String label, int own, List<SlotView> slots) {
        return check(label, own, slots)
                .then(_ -> slots.stream()
                        .filter(slot -> !slot.answers())
                        .findFirst()
                        .map(slot -> RouteResult.<List<SlotView>>refused(
                                ProblemKind.CONFLICT,
                                "Slot " + slot.slot()
                                        + " does not answer, so the label cannot be checked. Nothing was changed."))
                        .orElseGet(() -> RouteResult.of(slots)));
    }
}
