package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates between the labels that operators use and the slots that roles and rules store. Not thread-safe. */
public final class TokenLookup {
    private final NodeAccess node;
    private final ApiCall<?> call;
    private final SlotSet visible;
    private @Nullable Map<Integer, String> labels;

    /** @param visible other tokens are treated as if they did not exist */
    public TokenLookup(NodeAccess node, ApiCall<?> call, SlotSet visible) {
        this.node = node;
        this.call = call;
        this.visible = visible;
    }

    /** Asks the tokens only when a label is needed. */
    private Map<Integer, String> labels() {
        if (labels == null) {
            Map<Integer, String> found = new TreeMap<>();
            for (SlotView view : new SlotReader(node).all(call)) {
                if (view.token() instanceof SlotView.Token token
                        && token.initialized()
                        && visible.has(new SlotId(view.slot()))) {
                    found.put(view.slot(), Objects.requireNonNull(token.label()));
                }
            }
            labels = found;
        }
        return labels;
    }

    /** Throws a {@link Refusal} unless exactly one token has the label. */
    public SlotId slot(String label) {
        List<Integer> slots = labels().keySet().stream()
                .filter(slot -> label.equals(labels().get(slot)))
                .toList();
        if (slots.size() > 1) {
            throw Refusal.conflict("Several tokens have the label " + Wording.quote(label) + ". Rename one first.");
        }
        return slots.stream()
                .map(SlotId::new)
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        "You have no token with the label " + Wording.quote(label) + ", or it does not answer."));
    }

    /** A token that does not answer is named by its slot. */
    public String label(SlotId slot) {
        return labels().getOrDefault(slot.value(), "(slot " + slot.value() + ")");
    }

    public List<String> labels(SlotSet tokens) {
        return tokens.numbers().stream().map(SlotId::new).map(this::label).toList();
    }
}
