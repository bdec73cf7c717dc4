package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.TokenSelector;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates between the labels in a request or response and the slots that roles and rules store. It asks about each
 * token once. Not thread-safe.
 */
public final class TokenLookup {
    private final TokenResolver resolver;
    private final ApiCall<?> call;
    private final SlotSet visible;
    private final Map<String, SlotId> slots = new HashMap<>();
    private final Map<SlotId, String> labels = new HashMap<>();

    /** @param visible other tokens are treated as if they did not exist */
    public TokenLookup(NodeAccess node, ApiCall<?> call, SlotSet visible) {
        this.resolver = new TokenResolver(node);
        this.call = call;
        this.visible = visible;
    }

    /** Throws a {@link Refusal} unless exactly one token has the label. */
    public SlotId slot(String label) {
        return slots.computeIfAbsent(label, _ -> resolver.labelled(label, visible, call));
    }

    /** A token that does not answer is named by its slot. */
    public String label(SlotId slot) {
        return labels.computeIfAbsent(
                slot,
                _ -> resolver.label(slot, call, TokenResolver.deadline(call))
                                        instanceof Outcome.Done<String>(String label)
                                && !label.isEmpty()
                        ? label
                        : new TokenSelector.InSlot(slot.value()).text());
    }

    public List<String> labels(SlotSet tokens) {
        return tokens.numbers().stream().map(SlotId::new).map(this::label).toList();
    }
}
