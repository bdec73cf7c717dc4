package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells the operator that a new grant matches no key, which is often a typing error. It has no PIN, so it sees private
 * objects only in a token that is unattended or has a login. There is no hint if a token does not answer in time, or has
 * more objects than can be listed.
 */
final class GrantHint {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private GrantHint() {}

    /** Blocks for a few seconds at most. A grant on all keys gets no hint, nor one that is meant for future keys. */
    static Optional<String> of(NodeAccess node, ApiCall<?> call, Grant grant) {
        ApiCall<?> brief = call.withDeadline(System.nanoTime() + TIMEOUT.toNanos());
        try {
            return node.ifServing(ServingServices::admin)
                    .filter(_ -> grant.expectsKey())
                    .flatMap(admin -> of(node, admin, brief, grant));
        } catch (Refusal unanswered) {
            // The grant is in effect, so its reply must not be a failure.
            return Optional.empty();
        }
    }

    /** A warning if the operator may wrongly believe that the application needs no approval now. */
    static Optional<String> ofApproval(AccessPolicy policy, Grant grant) {
        return Optional.of(
                        "Warning: a grant on approval takes precedence for the keys that it covers, so the application"
                                + " still needs approval to use those.")
                .filter(_ -> policy.holdsBack(grant));
    }

    /** A warning if the grant names a token that needs a PIN, and the application has an interface without one. */
    static Optional<String> ofAttendedToken(NodeAccess node, RegisteredApplication application, Grant grant) {
        if (application.interfaces().equals(Set.of(ApplicationInterface.PKCS11))) {
            return Optional.empty();
        }
        return GrantedTokens.details(node, grant::covers)
                .filter(token -> !token.isUnattended())
                .map(token -> token.description().view())
                .findFirst()
                .map(token -> "All interfaces but PKCS#11 work only with unattended tokens, and "
                        + Wording.token(token.label(), token.slot().value())
                        + " is not. See 'craton-admin token unattended on'.");
    }

    private static Optional<String> of(NodeAccess node, AdminService admin, ApiCall<?> call, Grant grant) {
        TokenSlots slots = admin.tokenSlots(call.deadlineNanos());
        List<String> sealed = new ArrayList<>();
        for (SlotId slot : slots.all().stream().filter(grant::covers).toList()) {
            TokenDescription token = Refusal.valueOf(admin.token(slot, call.deadlineNanos()));
            if (token.objects() > KeyService.MAX_LISTED) {
                return Optional.empty();
            }
            KeyService.Listing listing =
                    OperatorApplication.keys(node, call, slot).list("");
            List<Attributes> objects =
                    listing.keys().stream().flatMap(GrantHint::objects).toList();
            if (!listing.isComplete() || objects.stream().anyMatch(object -> grant.selects(slot, object))) {
                return Optional.empty();
            }
            if (token.privateObjects() > 0 && objects.stream().noneMatch(it -> it.flag(AttributeType.PRIVATE))) {
                sealed.add(Wording.token(token.view().label(), slot.value()));
            }
        }
        if (!slots.isComplete()
                && !grant.slots().numbers().stream().map(SlotId::new).allMatch(slots.all()::contains)) {
            return Optional.empty();
        }
        return Optional.of(
                sealed.isEmpty()
                        ? "No key matches this grant yet. Check its token, label and ID."
                        : "No key that is visible without the PIN matches this grant. The private and secret keys of "
                                + sealed.getFirst() + (sealed.size() > 1 ? " and others" : "")
                                + " were not checked, because nobody is logged in.");
    }

    static Stream<Attributes> objects(Key key) {
        return key.versions().stream().flatMap(GrantHint::objects);
    }

    /** The other parts of a version that is not current are listed with their class only. */
    static Stream<Attributes> objects(Key.Version version) {
        return version.parts().stream()
                .map(part -> version.stage() == Key.Stage.CURRENT
                        ? part.attributes()
                        : version.main().attributes().toBuilder()
                                .putAll(part.attributes())
                                .build());
    }
}
