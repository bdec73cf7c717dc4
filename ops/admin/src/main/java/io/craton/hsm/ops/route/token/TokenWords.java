package io.craton.hsm.ops.route.token;

import static io.craton.hsm.ops.route.ChangeSummary.count;
import static io.craton.hsm.ops.route.ChangeSummary.quote;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes changes of a token for approvers. The approval is valid only for the token that is in the slot now. */
public record TokenWords(int slot, SlotView.Token token) {
    /** Keeps a description within the size limit of a request. */
    private static final int MAX_NAMES = 5;

    /** For a route with the path variable {@code slot}. */
    public static RouteResult<ChangeSummary> describe(
            NodeAccess node, ApiCall<?> call, Function<TokenWords, String> words) {
        return SlotResource.inSlot(call, slot -> describe(node, slot, call, words));
    }

    /** For a route with the path variable {@code token-session}. */
    public static RouteResult<ChangeSummary> describe(
            NodeAccess node, TokenSessions sessions, ApiCall<?> call, Function<TokenWords, String> words) {
        return sessions.find(call.parameter("token-session"), call.caller().id())
                .map(session -> describe(node, session.handle().slot(), call, words))
                .orElseGet(() -> Parameters.noSuch("token session on this node, or it belongs to another operator"));
    }

    public static RouteResult<ChangeSummary> describe(
            NodeAccess node, SlotId slot, ApiCall<?> call, Function<TokenWords, String> words) {
        return new SlotReader(node).token(slot, call).then(token -> new TokenWords(slot.value(), token).summary(words));
    }

    public RouteResult<ChangeSummary> summary(Function<TokenWords, String> words) {
        return RouteResult.of(ChangeSummary.of(words.apply(this)).basedOn(serial()));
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

    /** For example {@code token "payments" (slot 1)}. */
    public String name() {
        return token.initialized() ? "token " + quote(label()) + " (slot " + slot + ")" : "the empty slot " + slot;
    }

    /** What is lost with the token. */
    String loss() {
        return token.contents().isEmpty() ? "it has no objects" : "destroys " + token.contents();
    }

    /** A clause about applications, such as {@code ; loses access: "web"}; empty if there are none. */
    public static String clause(String what, List<String> names) {
        return names.isEmpty()
                ? ""
                : "; " + what + " "
                        + names.stream()
                                .limit(MAX_NAMES)
                                .map(ChangeSummary::quote)
                                .collect(Collectors.joining(", "))
                        + (names.size() > MAX_NAMES
                                ? " and " + count(names.size() - MAX_NAMES, "other application")
                                : "");
    }
}
