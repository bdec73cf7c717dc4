package io.craton.hsm.ops.route.token;

import static io.craton.hsm.core.Wording.count;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes changes of a token for approvers. The approval is valid only for the token that is in the slot now. */
public record TokenWording(int slot, SlotView.Token token) {
    /** Keeps a description within the size limit of a request. */
    private static final int MAX_NAMES = 5;

    /** The token, or the empty slot, that the call names. */
    public static TokenWording of(NodeAccess node, ApiCall<?> call) {
        return of(node, Parameters.slot(call), call);
    }

    public static TokenWording of(NodeAccess node, SlotId slot, ApiCall<?> call) {
        return new TokenWording(slot.value(), new SlotReader(node).token(slot, call));
    }

    /** As {@link #of(NodeAccess, ApiCall)}, but refuses an empty slot. */
    static TokenWording existing(NodeAccess node, ApiCall<?> call) {
        TokenWording found = of(node, call);
        if (!found.token.initialized()) {
            throw Refusal.of(Fault.TOKEN_NOT_INITIALIZED, "Slot " + found.slot + " has no token.");
        }
        return found;
    }

    /** For a route whose path names a token. */
    public static ChangeSummary describe(NodeAccess node, ApiCall<?> call, Function<TokenWording, String> words) {
        return of(node, call).summary(words);
    }

    public ChangeSummary summary(Function<TokenWording, String> words) {
        return ChangeSummary.of(words.apply(this)).basedOn(serial());
    }

    public SlotId id() {
        return new SlotId(slot);
    }

    /** Empty for an empty slot. */
    public String serial() {
        return Objects.requireNonNullElse(token.serial(), "");
    }

    String label() {
        return Objects.requireNonNullElse(token.label(), "");
    }

    /** For example {@code token "payments"}. */
    public String name() {
        return token.initialized() ? Wording.token(label(), slot) : "the empty slot " + slot;
    }

    /** What is lost with the token. */
    String loss() {
        return token.contents().isEmpty()
                ? "it has no objects"
                : "destroys " + token.contents()
                        + (token.device() == null
                                ? ""
                                : ", also in device "
                                        + Wording.quote(token.device().name()));
    }

    /** As {@link #loss}, and whether the deletion can be undone. */
    String lossByDeletion() {
        int days = token.policy().keepDeletedDays();
        if (days == 0) {
            return loss() + "; this cannot be undone";
        }
        return token.contents().isEmpty() ? loss() : loss() + " after " + count(days, "day");
    }

    /** A clause about applications, such as {@code ; loses access: "web"}; empty if there are none. */
    public static String clause(String what, List<String> names) {
        return names.isEmpty()
                ? ""
                : "; " + what + " "
                        + names.stream().limit(MAX_NAMES).map(Wording::quote).collect(Collectors.joining(", "))
                        + (names.size() > MAX_NAMES
                                ? " and " + count(names.size() - MAX_NAMES, "other application")
                                : "");
    }
}
