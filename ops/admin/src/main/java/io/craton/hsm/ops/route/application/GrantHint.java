package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tells the operator that a new grant matches no key, which is often a typing error. It has no PIN, so it sees public
 * objects only. There is no hint if the tokens do not answer in time.
 */
final class GrantHint {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** With more candidates in one token, there is no hint. */
    private static final int MAX_CANDIDATES = 256;

    /** What a token shows. The last of these that any token shows decides. */
    private enum Match {
        NONE,
        NO_PUBLIC_OBJECT,
        POSSIBLE
    }

    private final NodeAccess node;
    private final HsmService hsm;
    private final ApiCall<?> call;
    private final Grant grant;
    private OperatorApplication operator;
    private final long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();

    private GrantHint(NodeAccess node, HsmService hsm, ApiCall<?> call, Grant grant) {
        this.node = node;
        this.hsm = hsm;
        this.call = call;
        this.grant = grant;
        this.operator = new OperatorApplication(hsm, call.caller().id());
    }

    /** Blocks for a few seconds at most. A grant on all keys gets no hint. */
    static Optional<String> of(NodeAccess node, ApiCall<?> call, Grant grant) {
        return node.hsm().filter(_ -> !grant.keys().isEmpty()).flatMap(hsm -> switch (new GrantHint(
                        node, hsm, call, grant)
                .match()) {
            case NONE -> Optional.of("No key matches this grant yet. Check its token, label and ID.");
            case NO_PUBLIC_OBJECT ->
                Optional.of("No public key or certificate matches this grant, and private and secret keys cannot be"
                        + " checked without the PIN. Compare its label and ID with the list of keys.");
            case POSSIBLE -> Optional.empty();
        });
    }

    private Match match() {
        if (!(ask(new HsmRequest.ListTokens(grant.slots()))
                instanceof Outcome.Done<List<TokenView>>(List<TokenView> tokens))) {
            return Match.POSSIBLE;
        }
        Match all = Match.NONE;
        for (TokenView token : tokens) {
            if (token.initialized() && all != Match.POSSIBLE) {
                all = Collections.max(List.of(all, match(token.slot())));
            }
        }
        return all;
    }

    private Match match(SlotId slot) {
        if (!(node.admin().map(admin -> admin.token(slot, deadlineNanos)).orElse(null)
                instanceof Outcome.Done<TokenDescription>(TokenDescription token))) {
            return Match.POSSIBLE;
        }
        if (token.objects() > token.privateObjects() && mayMatchPublicObject(slot)) {
            return Match.POSSIBLE;
        }
        return token.privateObjects() > 0 ? Match.NO_PUBLIC_OBJECT : Match.NONE;
    }

    private boolean mayMatchPublicObject(SlotId slot) {
        Attributes.Builder wanted = Attributes.builder().put(AttributeType.TOKEN, true);
        grant.keys().stream().filter(it -> !it.isPrefix()).forEach(it -> wanted.put(it.type(), it.value()));
        try {
            return !ask(new HsmRequest.OpenSession(slot, true))
                    .flatMap(session -> ask(new HsmRequest.FindObjects(
                                    session, Template.of(wanted.build()), FoundObjects.START, MAX_CANDIDATES))
                            .map(found -> !found.isLast()
                                    || found.handles().stream().anyMatch(object -> mayMatch(session, object))))
                    .equals(Outcome.done(false));
        } finally {
            operator.leave(node, slot, call.deadlineNanos());
            // Leaving ends the application.
            operator = new OperatorApplication(hsm, call.caller().id());
        }
    }

    private boolean mayMatch(SessionHandle session, ObjectHandle object) {
        return !ask(new HsmRequest.GetPublicAttributes(session, object))
                .map(attributes -> grant.selects(session.slot(), attributes))
                .equals(Outcome.done(false));
    }

    private <R> Outcome<R> ask(HsmRequest<R> request) {
        return hsm.ask(operator.next(call.principal(), deadlineNanos), request);
    }
}
