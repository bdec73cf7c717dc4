package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.TokenSelector;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.api.token.SlotView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** The rules for the labels that operators give to tokens. Applications select a token by its label. */
public final class TokenLabels {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{C}");

    private TokenLabels() {}

    /**
     * Refuses a label that is invalid, or that another reachable token has.
     *
     * @param own the slot that gets the label; -1 if it is not chosen yet
     */
    static void check(String label, int own, List<SlotView> slots) {
        // PKCS#11 pads labels with spaces.
        if (label.isEmpty()
                || label.getBytes(StandardCharsets.UTF_8).length > TokenLimits.MAX_LABEL_BYTES
                || !label.equals(label.strip())
                || INVISIBLE.matcher(label).find()) {
            throw Refusal.malformed("The label must have 1 to " + TokenLimits.MAX_LABEL_BYTES
                    + " bytes, no control characters, and no spaces at its ends.");
        }
        if (TokenSelector.parse(label) instanceof TokenSelector.InSlot) {
            throw Refusal.malformed("The label must not have the form slot:N, which names a slot.");
        }
        for (SlotView slot : slots) {
            if (slot.slot() != own
                    && slot.token() != null
                    && label.equals(slot.token().label())) {
                throw Refusal.conflict("Another token already has the label " + Wording.quote(label) + ".");
            }
        }
    }

    /** As {@link #check}, but all slots must answer. */
    public static void checkAll(String label, int own, List<SlotView> slots) {
        check(label, own, slots);
        for (SlotView slot : slots) {
            if (!slot.answers()) {
                throw Refusal.conflict("Slot " + slot.slot()
                        + " does not answer, so the label cannot be checked. Nothing was changed.");
            }
        }
    }
}
