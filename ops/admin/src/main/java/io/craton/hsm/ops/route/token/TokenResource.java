package io.craton.hsm.ops.route.token;

import static io.craton.hsm.ops.route.ChangeSummary.quote;
import static io.craton.hsm.ops.route.token.SlotResource.inSlot;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates tokens and changes their settings. Each route first determines its token and checks the request. Approvers
 * are then told about the same token that the handler changes.
 */
public final class TokenResource {
    /**
     * @param slot by default the first empty one
     * @param minPinLength in bytes; applies to these PINs too
     */
    public record CreateRequest(
            String label,
            Pin soPin,
            Pin userPin,
            @Nullable Integer slot,
            @Nullable Integer minPinLength) implements Route.OnRecord {}

    /** @param serial the token's serial number, as a confirmation */
    record ForceInitRequest(String serial, Pin soPin, Pin userPin) implements Route.OnRecord {}

    record RenameRequest(String label) implements Route.OnRecord {}

    /** @param minPinLength in bytes */
    record PinPolicyRequest(Integer minPinLength) implements Route.OnRecord {}

    /** @param words the result, for people */
    record TokenChanged(int slot, String label, String words) implements Route.ResultOnRecord {}

    private final NodeAccess node;
    private final SlotReader slots;

    public TokenResource(NodeAccess node) {
        this.node = node;
        this.slots = new SlotReader(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                route(
                        AdminOperation.TOKEN_CREATE,
                        CreateRequest.class,
                        this::emptySlot,
                        this::create,
                        (token, request) -> "Create token " + quote(request.label()) + " in slot " + token.slot()
                                + (request.minPinLength() == null
                                        ? ""
                                        : " with PINs of at least " + request.minPinLength() + " bytes")
                                + TokenWords.clause("existing grants give access to", permitted(token))),
                route(
                        AdminOperation.TOKEN_FORCE_INIT,
                        ForceInitRequest.class,
                        this::confirmed,
                        this::forceInit,
                        (token, _) -> "Initialise " + token.name() + " without its SO PIN and set new PINs: "
                                + token.loss() + TokenWords.clause("access remains for", permitted(token))),
                route(
                        AdminOperation.TOKEN_RENAME,
                        RenameRequest.class,
                        this::renamable,
                        this::rename,
                        (token, request) -> "Rename " + token.name() + " to " + quote(request.label())
                                + ": applications no longer find it under the old label"),
                route(
                        AdminOperation.PIN_SET_POLICY,
                        PinPolicyRequest.class,
                        call -> validLength(call.request().minPinLength()).then(_ -> existing(call)),
                        this::setPolicy,
                        (token, request) -> "Change the minimum PIN length of " + token.name() + " to "
                                + request.minPinLength() + " bytes"));
    }

    private <Q extends Record> Route<Q, TokenChanged> route(
            AdminOperation operation,
            Class<Q> request,
            Function<ApiCall<Q>, RouteResult<TokenWords>> target,
            BiFunction<TokenWords, ApiCall<Q>, RouteResult<TokenChanged>> change,
            BiFunction<TokenWords, Q, String> words) {
        Function<ApiCall<Q>, RouteResult<TokenWords>> checked =
                call -> ServingNode.admin(node, _ -> target.apply(call));
        return new Route<>(
                        operation,
                        request,
                        TokenChanged.class,
                        call -> checked.apply(call).then(token -> change.apply(token, call)))
                .describedBy(call ->
                        checked.apply(call).then(token -> token.summary(_ -> words.apply(token, call.request()))));
    }

    public static List<String> permitted(TokenWords token) {
        SlotGrants grants = token.token().grants();
        return Stream.concat(grants.named().stream(), grants.allSlots().stream())
                .distinct()
                .toList();
    }

    private static RouteResult<Integer> validLength(int bytes) {
        return bytes >= TokenLimits.MIN_PIN_BYTES && bytes <= TokenLimits.MAX_MIN_PIN_BYTES
                ? RouteResult.of(bytes)
                : RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The minimum PIN length must be between " + TokenLimits.MIN_PIN_BYTES + " and "
                                + TokenLimits.MAX_MIN_PIN_BYTES + ".");
    }

    private RouteResult<TokenWords> emptySlot(ApiCall<CreateRequest> call) {
        CreateRequest request = call.request();
        Integer wanted = request.slot();
        return validLength(Objects.requireNonNullElse(request.minPinLength(), TokenLimits.MIN_PIN_BYTES))
                .then(_ -> slots.all(call))
                .then(all -> TokenLabels.checkAll(request.label(), -1, all))
                .then(all -> wanted == null ? firstEmpty(all) : empty(wanted, call));
    }

    private static RouteResult<TokenWords> firstEmpty(List<SlotView> all) {
        return all.stream()
                .map(slot -> new TokenWords(slot.slot(), Objects.requireNonNull(slot.token())))
                .filter(slot -> !slot.token().initialized())
                .findFirst()
                .map(RouteResult::of)
                .orElseGet(() -> RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "All " + all.size() + " slots have a token. "
                                + (all.size() < SlotId.MAX_SLOTS
                                        ? "Remove the setting cluster.slots on every node to get more."
                                        : "Let applications share a token through grants, or use another cluster.")));
    }

    private RouteResult<TokenWords> empty(int slot, ApiCall<?> call) {
        RouteResult<TokenWords> taken = RouteResult.refused(
                ProblemKind.CONFLICT, "Slot " + slot + " already has a token. Leave out the slot to use a free one.");
        return ServingNode.hsm(
                node,
                hsm -> slot < 0 || slot >= hsm.slots()
                        ? RouteResult.refused(
                                ProblemKind.CONFLICT,
                                "There is no slot " + slot + ". Slots are numbered from 0 to " + (hsm.slots() - 1)
                                        + ".")
                        : slots.token(new SlotId(slot), call)
                                .then(token ->
                                        token.initialized() ? taken : RouteResult.of(new TokenWords(slot, token))));
    }

    private RouteResult<TokenWords> existing(ApiCall<?> call) {
        return inSlot(
                call,
                slot -> slots.token(slot, call)
                        .then(token -> token.initialized()
                                ? RouteResult.of(new TokenWords(slot.value(), token))
                                : new RouteResult.Refused<>(Problem.of(
                                        Fault.TOKEN_NOT_INITIALIZED, "Slot " + slot.value() + " has no token."))));
    }

    private RouteResult<TokenWords> confirmed(ApiCall<ForceInitRequest> call) {
        return existing(call)
                .then(token -> token.serial().equals(call.request().serial())
                        ? RouteResult.of(token)
                        : RecoveryResource.refused(Fault.ARGUMENTS_BAD));
    }

    private RouteResult<TokenWords> renamable(ApiCall<RenameRequest> call) {
        return existing(call)
                .then(token -> slots.all(call)
                        .then(all -> TokenLabels.checkAll(call.request().label(), token.slot(), all))
                        .then(_ -> RouteResult.of(token)));
    }

    private RouteResult<TokenChanged> create(TokenWords slot, ApiCall<CreateRequest> call) {
        CreateRequest request = call.request();
        int minimum = Objects.requireNonNullElse(request.minPinLength(), 0);
        return initialise(slot, call, request.label(), minimum, request.soPin(), request.userPin())
                .then(_ -> RouteResult.of(new TokenChanged(
                        slot.slot(),
                        request.label(),
                        "Token " + quote(request.label()) + " created in slot " + slot.slot()
                                + TokenWords.clause("existing grants give access to", permitted(slot)) + ".")));
    }

    private RouteResult<TokenChanged> forceInit(TokenWords token, ApiCall<ForceInitRequest> call) {
        int minimum = Math.max(TokenLimits.MIN_PIN_BYTES, token.token().minPinLength());
        return initialise(
                        token,
                        call,
                        token.label(),
                        minimum,
                        call.request().soPin(),
                        call.request().userPin())
                .then(_ -> RouteResult.of(new TokenChanged(
                        token.slot(),
                        token.label(),
                        "The " + token.name() + " is empty and has the new PINs"
                                + TokenWords.clause("access remains for", permitted(token)) + ".")));
    }

    private RouteResult<Outcome.Unit> initialise(
            TokenWords slot, ApiCall<?> call, String label, int minPinBytes, Pin soPin, Pin userPin) {
        slots.expectNewToken(slot.id(), call, slot.serial(), label);
        return ServingNode.hsm(node, hsm -> {
            try (NewToken token = new NewToken(
                    slot.serial(), label, minPinBytes, soPin.into(hsm.secrets()), userPin.into(hsm.secrets()))) {
                return change(
                        call,
                        Math.max(minPinBytes, slot.token().minPinLength()),
                        (tokens, by) -> tokens.create(slot.id(), token, by, call.deadlineNanos()));
            }
        });
    }

    private RouteResult<TokenChanged> rename(TokenWords token, ApiCall<RenameRequest> call) {
        String label = call.request().label();
        slots.expect(token.id(), call, now -> label.equals(now.label()));
        return configure(token, call, label, 0)
                .then(_ -> RouteResult.of(new TokenChanged(
                        token.slot(), label, "The " + token.name() + " is now called " + quote(label) + ".")));
    }

    private RouteResult<TokenChanged> setPolicy(TokenWords token, ApiCall<PinPolicyRequest> call) {
        int bytes = call.request().minPinLength();
        return configure(token, call, "", bytes)
                .then(_ -> RouteResult.of(new TokenChanged(
                        token.slot(),
                        token.label(),
                        "New PINs of " + token.name() + " need at least " + bytes
                                + " bytes. The current PINs stay valid.")));
    }

    private RouteResult<Outcome.Unit> configure(TokenWords token, ApiCall<?> call, String label, int minPinBytes) {
        return change(
                call,
                minPinBytes,
                (tokens, by) -> tokens.configure(
                        token.id(),
                        new TokenCommand.ConfigureToken(token.serial(), label, minPinBytes, by),
                        call.deadlineNanos()));
    }

    private RouteResult<Outcome.Unit> change(
            ApiCall<?> call, int minPinBytes, BiFunction<TokenManager, RequestId, Outcome<Outcome.Unit>> change) {
        return ServingNode.hsm(
                node,
                hsm -> ServingNode.admin(node, admin -> {
                    RequestId by = new OperatorApplication(hsm, call.caller().id()).request();
                    return switch (change.apply(admin.tokenManager(), by)) {
                        case Outcome.Done<Outcome.Unit>(var done) -> RouteResult.of(done);
                        case Outcome.Refused<Outcome.Unit>(Fault fault)
                        when fault == Fault.PIN_LEN_RANGE ->
                            new RouteResult.Refused<>(SlotResource.wrongLength(minPinBytes));
                        case Outcome.Refused<Outcome.Unit>(Fault fault) -> RecoveryResource.refused(fault);
                    };
                }));
    }
}
