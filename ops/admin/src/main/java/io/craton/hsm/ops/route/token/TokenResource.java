package io.craton.hsm.ops.route.token;

import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.CreateRequest;
import io.craton.hsm.ops.api.token.TokenApi.ForceInitRequest;
import io.craton.hsm.ops.api.token.TokenApi.PinPolicyRequest;
import io.craton.hsm.ops.api.token.TokenApi.RenameRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates tokens and changes their settings. Each route first determines its token and checks the request. Approvers
 * are then told about the same token that the handler changes.
 */
public final class TokenResource {
    private final NodeAccess node;
    private final SlotReader slots;

    public TokenResource(NodeAccess node) {
        this.node = node;
        this.slots = new SlotReader(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                route(
                        TokenApi.CREATE,
                        this::emptySlot,
                        this::create,
                        (token, request) -> "Create token " + quote(request.label())
                                + (request.slot() == null ? "" : " in slot " + token.slot())
                                + inDevice(request) + (request.wantsUnattended() ? "" : ", attended")
                                + (request.minPinLength() == null
                                        ? ""
                                        : " with PINs of at least " + request.minPinLength() + " bytes")
                                + TokenWording.clause("existing grants give access to", permitted(token))),
                route(
                        TokenApi.FORCE_INIT,
                        this::confirmed,
                        this::forceInit,
                        (token, _) -> "Initialise " + token.name() + " without its SO PIN and set new PINs: "
                                + token.loss() + TokenWording.clause("access remains for", permitted(token))),
                route(
                        TokenApi.RENAME,
                        this::renamable,
                        this::rename,
                        (token, request) -> "Rename " + token.name() + " to " + quote(request.label())
                                + ": applications no longer find it under the old label"),
                route(
                        TokenApi.SET_POLICY,
                        this::withValidPolicy,
                        this::setPolicy,
                        (token, request) -> "Change the policy of " + token.name() + ": " + words(change(request))),
                route(
                                TokenApi.SET_RETENTION,
                                this::withValidRetention,
                                this::setRetention,
                                (token, request) -> "In " + token.name() + ", " + retention(request.days()))
                        .assessedBy(TokenResource::impactOfRetention),
                route(
                        TokenApi.SET_PIN_POLICY,
                        this::withValidPinPolicy,
                        this::setPinPolicy,
                        (token, request) -> "Change the minimum PIN length of " + token.name() + " to "
                                + request.minPinLength() + " bytes"));
    }

    private <Q extends Record> Route<Q, TokenChanged> route(
            Endpoint<Q, TokenChanged> endpoint,
            Function<ApiCall<Q>, TokenWording> target,
            BiFunction<TokenWording, ApiCall<Q>, TokenChanged> change,
            BiFunction<TokenWording, Q, String> words) {
        Function<ApiCall<Q>, TokenWording> checked = call -> {
            node.requireServing();
            return target.apply(call);
        };
        return Route.of(endpoint, call -> change.apply(checked.apply(call), call))
                .describedBy(call -> checked.apply(call).summary(token -> words.apply(token, call.request())));
    }

    public static List<String> permitted(TokenWording token) {
        return token.token().grants().all();
    }

    private static String inDevice(CreateRequest request) {
        return request.device() == null ? "" : ", with its keys in device " + quote(request.device());
    }

    private Optional<DeviceBinding> device(CreateRequest request) {
        return Optional.ofNullable(request.device())
                .map(name -> DeviceViews.fresh(node).forNewToken(name));
    }

    private void requireUsableDevice(CreateRequest request) {
        device(request);
    }

    private static void checkLength(int bytes) {
        if (bytes < TokenLimits.MIN_PIN_BYTES || bytes > TokenLimits.MAX_MIN_PIN_BYTES) {
            throw Refusal.malformed("The minimum PIN length must be between " + TokenLimits.MIN_PIN_BYTES + " and "
                    + TokenLimits.MAX_MIN_PIN_BYTES + ".");
        }
    }

    private TokenWording emptySlot(ApiCall<CreateRequest> call) {
        CreateRequest request = call.request();
        checkLength(Objects.requireNonNullElse(request.minPinLength(), TokenLimits.MIN_PIN_BYTES));
        List<SlotView> all = slots.all(call);
        TokenLabels.checkAll(request.label(), -1, all);
        requireUsableDevice(request);
        Integer wanted = request.slot();
        return wanted == null ? firstEmpty(all) : empty(wanted, call);
    }

    private TokenWording firstEmpty(List<SlotView> all) {
        int count = node.serving().hsm().slots();
        return all.stream()
                .map(slot -> new TokenWording(slot.slot(), Objects.requireNonNull(slot.token())))
                .filter(slot -> !slot.token().initialized())
                .findFirst()
                .orElseThrow(() -> Refusal.conflict("All " + count + " slots have a token"
                        + (all.size() < count ? ", or a deleted one that you can purge. " : ". ")
                        + (count < SlotId.MAX_SLOTS
                                ? "Remove the setting cluster.slots on every node to get more."
                                : "Let applications share a token through grants, or use another cluster.")));
    }

    private TokenWording empty(int slot, ApiCall<?> call) {
        int count = node.serving().hsm().slots();
        if (slot < 0 || slot >= count) {
            throw Refusal.conflict("There is no slot " + slot + ". Slots are numbered from 0 to " + (count - 1) + ".");
        }
        TokenWording found = TokenWording.of(node, new SlotId(slot), call);
        if (found.token().initialized()) {
            throw Refusal.conflict("Slot " + slot + " already has a token. Leave out the slot to use a free one.");
        }
        slots.requireNoDeleted(found.id(), call);
        return found;
    }

    private TokenWording confirmed(ApiCall<ForceInitRequest> call) {
        TokenWording token = TokenWording.existing(node, call);
        if (!token.serial().equals(call.request().serial())) {
            throw RecoveryResource.refused(Fault.ARGUMENTS_BAD);
        }
        return token;
    }

    private TokenWording renamable(ApiCall<RenameRequest> call) {
        TokenWording token = TokenWording.existing(node, call);
        TokenLabels.checkAll(call.request().label(), token.slot(), slots.all(call));
        return token;
    }

    private TokenWording withValidPinPolicy(ApiCall<PinPolicyRequest> call) {
        checkLength(call.request().minPinLength());
        return TokenWording.existing(node, call);
    }

    private TokenChanged create(TokenWording slot, ApiCall<CreateRequest> call) {
        CreateRequest request = call.request();
        int minimum = Objects.requireNonNullElse(request.minPinLength(), 0);
        initialise(
                slot,
                call,
                request.label(),
                minimum,
                request.soPin(),
                request.userPin(),
                request.wantsUnattended(),
                device(request));
        RequestTrace.noteToken(slot.id());
        return new TokenChanged(
                slot.slot(),
                request.label(),
                "Token " + quote(request.label()) + " created" + inDevice(request)
                        + TokenWording.clause("existing grants give access to", permitted(slot))
                        + (request.wantsUnattended() ? "." : ". It is attended: its keys need the user PIN."));
    }

    private TokenChanged forceInit(TokenWording token, ApiCall<ForceInitRequest> call) {
        ForceInitRequest request = call.request();
        int minimum = Math.max(TokenLimits.MIN_PIN_BYTES, token.token().minPinLength());
        Optional<DeviceBinding> device = Refusal.valueOf(node.serving().admin().token(token.id(), call.deadlineNanos()))
                .view()
                .device();
        initialise(
                token,
                call,
                token.label(),
                minimum,
                request.soPin(),
                request.userPin(),
                token.token().unattended(),
                device);
        return new TokenChanged(
                token.slot(),
                token.label(),
                "The " + token.name() + " is empty and has the new PINs"
                        + TokenWording.clause("access remains for", permitted(token)) + ".");
    }

    private void initialise(
            TokenWording slot,
            ApiCall<?> call,
            String label,
            int minPinBytes,
            Pin soPin,
            Pin userPin,
            boolean isUnattended,
            Optional<DeviceBinding> device) {
        int minimum = Math.max(minPinBytes, slot.token().minPinLength());
        String wrong = fits(soPin, minimum) ? "The user PIN" : fits(userPin, minimum) ? "The SO PIN" : "Both PINs";
        slots.expectNewToken(slot.id(), call, slot.serial(), label);
        HsmService hsm = node.serving().hsm();
        try (NewToken token = new NewToken(
                slot.serial(),
                label,
                minPinBytes,
                soPin.into(hsm.secrets()),
                userPin.into(hsm.secrets()),
                isUnattended,
                device)) {
            require(
                    tokens().create(slot.id(), token, RecoveryResource.request(node, call), call.deadlineNanos()),
                    wrong,
                    minimum);
        }
    }

    private static boolean fits(Pin pin, int minBytes) {
        byte[] bytes = pin.utf8();
        Arrays.fill(bytes, (byte) 0);
        return bytes.length >= minBytes && bytes.length <= TokenLimits.MAX_PIN_BYTES;
    }

    private TokenChanged rename(TokenWording token, ApiCall<RenameRequest> call) {
        String label = call.request().label();
        slots.expect(token.id(), call, now -> label.equals(now.label()));
        configure(token, call, label, 0);
        return new TokenChanged(token.slot(), label, "The " + token.name() + " is now called " + quote(label) + ".");
    }

    private TokenChanged setPinPolicy(TokenWording token, ApiCall<PinPolicyRequest> call) {
        int bytes = call.request().minPinLength();
        configure(token, call, "", bytes);
        return new TokenChanged(
                token.slot(),
                token.label(),
                "New PINs of " + token.name() + " need at least " + bytes + " bytes. The current PINs stay valid.");
    }

    /** Less than the default would be a way to purge keys alone. */
    private static Impact impactOfRetention(ApiCall<TokenApi.RetentionRequest> call) {
        Impact most = Impact.of(AdminOperation.TOKEN_SET_RETENTION, SlotSet.of(Parameters.slot(call)));
        return call.request().days() < TokenPolicy.DEFAULT_KEEP_DELETED_DAYS ? most : most.only(Effect.ACCESS);
    }

    private TokenWording withValidRetention(ApiCall<TokenApi.RetentionRequest> call) {
        int days = call.request().days();
        if (days < 0 || days > TokenPolicy.MAX_KEEP_DELETED_DAYS) {
            throw Refusal.malformed(
                    "A token keeps deleted keys for 0 to " + TokenPolicy.MAX_KEEP_DELETED_DAYS + " days.");
        }
        return TokenWording.existing(node, call);
    }

    private static String retention(int days) {
        return days == 0
                ? "erase deleted keys at once, and make its own deletion final"
                : "keep deleted keys for " + Wording.count(days, "day");
    }

    private TokenChanged setRetention(TokenWording token, ApiCall<TokenApi.RetentionRequest> call) {
        int days = call.request().days();
        var change = new TokenPolicy.Change(Optional.empty(), List.of(), List.of(), Optional.of(days));
        var command = new TokenCommand.ConfigureToken(token.serial(), change, RecoveryResource.request(node, call));
        RecoveryResource.require(tokens().configure(token.id(), command, call.deadlineNanos()));
        if (days > 0 && slots.token(token.id(), call).policy().keepDeletedDays() == 0) {
            throw Refusal.conflict(
                    "The setting is stored, but has no effect: approved mode and development mode erase keys at once.");
        }
        return new TokenChanged(
                token.slot(),
                token.label(),
                "The " + token.name() + " will " + retention(days)
                        + ". Keys that are already deleted keep their retention period.");
    }

    private TokenWording withValidPolicy(ApiCall<TokenApi.PolicyRequest> call) {
        requireValid(call.request());
        return TokenWording.existing(node, call);
    }

    private static void requireValid(TokenApi.PolicyRequest request) {
        change(request);
    }

    private static TokenPolicy.Change change(TokenApi.PolicyRequest request) {
        TokenPolicy.Change change;
        try {
            change = request.change();
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed(String.valueOf(e.getMessage()));
        }
        if (change.equals(TokenPolicy.Change.NONE)) {
            throw Refusal.malformed("Specify a key policy, or an exemption to allow or forbid.");
        }
        return change;
    }

    private static String words(TokenPolicy.Change change) {
        return Stream.of(
                        change.keyPolicy().stream().map(it -> "use the " + it.word() + " key policy"),
                        change.allow().stream().map(it -> "allow " + it.description()),
                        change.forbid().stream().map(it -> "forbid " + it.description()))
                .flatMap(Function.identity())
                .collect(Collectors.joining("; "));
    }

    private TokenChanged setPolicy(TokenWording token, ApiCall<TokenApi.PolicyRequest> call) {
        TokenPolicy.Change change = change(call.request());
        var command = new TokenCommand.ConfigureToken(token.serial(), change, RecoveryResource.request(node, call));
        RecoveryResource.require(tokens().configure(token.id(), command, call.deadlineNanos()));
        return new TokenChanged(
                token.slot(),
                token.label(),
                "Changed the policy of " + token.name() + " on all nodes: " + words(change) + ".");
    }

    private void configure(TokenWording token, ApiCall<?> call, String label, int minPinBytes) {
        RequestId by = RecoveryResource.request(node, call);
        var command = new TokenCommand.ConfigureToken(token.serial(), label, minPinBytes, TokenPolicy.Change.NONE, by);
        require(tokens().configure(token.id(), command, call.deadlineNanos()), "A new PIN", minPinBytes);
    }

    private TokenManager tokens() {
        return node.serving().admin().tokenManager();
    }

    private static void require(Outcome<Outcome.Unit> outcome, String pin, int minPinBytes) {
        if (outcome instanceof Outcome.Refused<Outcome.Unit>(Fault fault, var _)) {
            throw fault == Fault.PIN_LEN_RANGE
                    ? SlotResource.wrongLength(pin, minPinBytes)
                    : RecoveryResource.refused(fault);
        }
    }
}
