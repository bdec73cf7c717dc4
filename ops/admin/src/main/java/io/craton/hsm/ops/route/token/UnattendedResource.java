package io.craton.hsm.ops.route.token;

import static io.craton.hsm.core.Wording.count;
import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.api.token.UnattendedApi.ApplicationRequest;
import io.craton.hsm.ops.api.token.UnattendedApi.ModeRequest;
import io.craton.hsm.ops.api.token.UnattendedApi.NewPinRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.function.Function;

/** Makes tokens unattended or attended, and manages the PINs that applications have for them. */
public final class UnattendedResource {
    private final NodeAccess node;

    public UnattendedResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(UnattendedApi.SET_MODE, this::setMode)
                        .describedBy(call -> token(call)
                                .summary(token ->
                                        describeMode(token, call.request().unattended()))),
                Route.of(UnattendedApi.SET_PIN, this::setPin)
                        .describedBy(call -> describe(
                                call, "Set", call.request().application(), "it can then log in only with this PIN")),
                Route.of(UnattendedApi.REVOKE_PIN, this::revokePin)
                        .describedBy(call -> describe(
                                call,
                                "Revoke",
                                call.request().application(),
                                "ends its logins, and it cannot log in again")),
                Route.of(UnattendedApi.REMOVE_PIN, this::removePin)
                        .describedBy(call -> token(call)
                                .summary(token ->
                                        "Remove " + pinOf(call.request().application(), token)
                                                + ": ends its logins, and it can then log in with the user PIN")));
    }

    private static String describeMode(TokenWording token, boolean unattended) {
        return unattended
                ? "Make " + token.name()
                        + " unattended: the cluster key with a disk or a backup then opens its keys without a PIN"
                : "Make " + token.name() + " attended: removes the PINs of "
                        + count(token.token().applicationPins().size(), "application") + " and ends their logins";
    }

    /** The approval is not valid for a later application of the same name. */
    private ChangeSummary describe(ApiCall<?> call, String verb, String name, String effect) {
        TokenWording token = unattendedToken(call);
        return ChangeSummary.of(verb + " " + pinOf(name, token) + ": " + effect)
                .basedOn(token.serial())
                .basedOn(owner(name));
    }

    private static String pinOf(String application, TokenWording token) {
        return "the PIN of application " + quote(application) + " for " + token.name();
    }

    private TokenChanged setMode(ApiCall<ModeRequest> call) {
        TokenWording token = token(call);
        boolean unattended = call.request().unattended();
        new SlotReader(node).expect(token.id(), call, now -> now.unattended() == unattended);
        withUserPin(
                call,
                token,
                call.request().userPin(),
                proof -> tokens().setUnattended(token.id(), proof, unattended, call.deadlineNanos()));
        return new TokenChanged(
                token.slot(),
                token.label(),
                "The " + token.name()
                        + (unattended
                                ? " is unattended: the cluster key with a disk or a backup opens its keys without a"
                                        + " PIN."
                                : " is attended, and every application needs the user PIN. Backups from the time when"
                                        + " it was unattended still open its keys with the cluster key."));
    }

    private TokenChanged setPin(ApiCall<NewPinRequest> call) {
        TokenWording token = unattendedToken(call);
        String name = call.request().application();
        OwnerId owner = owner(name);
        try (Secret pin = call.request().newPin().into(hsm().secrets())) {
            withUserPin(
                    call,
                    token,
                    call.request().userPin(),
                    proof -> tokens().setApplicationPin(token.id(), proof, owner, name, pin, call.deadlineNanos()));
        }
        return new TokenChanged(
                token.slot(),
                token.label(),
                "Application " + quote(name) + " now logs in to " + token.name()
                        + " only with its new PIN. Its current logins stay.");
    }

    private TokenChanged revokePin(ApiCall<ApplicationRequest> call) {
        TokenWording token = unattendedToken(call);
        String name = call.request().application();
        restrict(call, token, new UnattendedChange.PinRevoked(owner(name), name));
        return new TokenChanged(
                token.slot(), token.label(), "Revoked " + pinOf(name, token) + ". Its logins have ended on all nodes.");
    }

    /** Finds the PIN in the token, because its application may no longer exist. */
    private TokenChanged removePin(ApiCall<ApplicationRequest> call) {
        TokenWording token = token(call);
        String name = call.request().application();
        OwnerId owner = Refusal.valueOf(tokens().inspect(token.id(), call.deadlineNanos())).applicationPins().stream()
                .filter(pin -> pin.application().equals(name))
                .map(TokenDetails.ApplicationPinStatus::owner)
                .findFirst()
                .orElseThrow(() ->
                        new Refusal(ProblemKind.NOT_FOUND, "This application has no PIN for " + token.name() + "."));
        restrict(call, token, new UnattendedChange.PinRemoved(owner));
        return new TokenChanged(
                token.slot(),
                token.label(),
                "Removed " + pinOf(name, token) + ". Its logins have ended, and it needs the user PIN again.");
    }

    private void withUserPin(
            ApiCall<?> call,
            TokenWording token,
            Pin userPin,
            Function<TokenManager.UserPinProof, Outcome<Outcome.Unit>> change) {
        OperatorApplication caller =
                new OperatorApplication(hsm(), call.caller().id());
        try (Secret pin = userPin.into(hsm().secrets())) {
            require(change.apply(new TokenManager.UserPinProof(caller.request(), token.serial(), pin)), token);
        } finally {
            // The token keeps state for an application that has tried a PIN until the application leaves.
            caller.leave(node, token.id(), call.deadlineNanos());
        }
    }

    private void restrict(ApiCall<?> call, TokenWording token, UnattendedChange.Restriction change) {
        RequestId by = RecoveryResource.request(node, call);
        require(tokens().restrict(token.id(), change, by, call.deadlineNanos()), token);
    }

    private static void require(Outcome<Outcome.Unit> outcome, TokenWording token) {
        if (outcome instanceof Outcome.Refused<Outcome.Unit> refused) {
            Fault fault = refused.fault();
            throw switch (fault) {
                case PIN_INCORRECT -> Refusal.of(fault, "The user PIN is incorrect.");
                case PIN_LEN_RANGE -> SlotResource.wrongLength(token.token().minPinLength());
                case ACTION_PROHIBITED ->
                    Refusal.of(fault, "Another request has just changed the token in this slot. Try again.");
                case DEVICE_MEMORY ->
                    Refusal.of(
                            fault,
                            "The token has no room: its memory is full, or it has the PINs of "
                                    + TokenLimits.MAX_APPLICATION_PINS + " applications.");
                default -> Refusal.of(refused);
            };
        }
    }

    private TokenWording token(ApiCall<?> call) {
        return TokenWording.existing(node, call);
    }

    private TokenWording unattendedToken(ApiCall<?> call) {
        TokenWording token = token(call);
        if (!token.token().unattended()) {
            throw Refusal.conflict("Applications have their own PINs only for an unattended token, and " + token.name()
                    + " is attended. See 'craton-admin token unattended'.");
        }
        return token;
    }

    private OwnerId owner(String name) {
        RegisteredApplication application;
        try {
            application = node.serving()
                    .applications()
                    .read()
                    .find(name)
                    .filter(found -> !found.revoked())
                    .orElseThrow(() ->
                            new Refusal(ProblemKind.NOT_FOUND, "There is no such application, or it is revoked."));
        } catch (UnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Applications are unavailable: " + e.getMessage() + ".");
        }
        return Peer.ownerOf(application);
    }

    private HsmService hsm() {
        return node.serving().hsm();
    }

    private TokenManager tokens() {
        return node.serving().admin().tokenManager();
    }
}
