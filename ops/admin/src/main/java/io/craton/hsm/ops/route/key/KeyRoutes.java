package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds the routes for keys. They only translate: the {@link KeyService} decides. */
public final class KeyRoutes {
    /**
     * A change that has been checked but not made.
     *
     * @param words for approvers, given the name of the token
     * @param basis what else an approval depends on
     */
    record Plan<R>(UnaryOperator<String> words, Object basis, Supplier<R> action) {
        /** A name can come to mean another key, so an approval holds for the object. */
        static <R> Plan<R> of(Key key, String words, Supplier<R> action) {
            return new Plan<>(token -> words + " in " + token, key.selected(), action);
        }
    }

    private final NodeAccess node;

    KeyRoutes(NodeAccess node) {
        this.node = node;
    }

    /** All routes for keys and objects. */
    public static List<Route<?, ?>> all(NodeAccess node) {
        KeyRoutes routes = new KeyRoutes(node);
        return Stream.of(
                        new ObjectResource(routes).routes(),
                        new KeyResource(routes).routes(),
                        new DeletedKeyResource(routes).routes(),
                        new KeySettingsResource(routes).routes(),
                        new KeyLimitResource(routes).routes(),
                        new StatefulSigningResource(routes).routes(),
                        new KeyDetailResource(routes).routes(),
                        new KeyFileResource(routes).routes(),
                        new KeyStateResource(routes).routes(),
                        new KeyConstraintResource(routes).routes(),
                        new KeyApprovalResource(routes).routes(),
                        new RotationResource(routes).routes(),
                        new RenameResource(routes).routes(),
                        new MigrationResource(routes).routes(),
                        new AdoptionResource(routes).routes(),
                        new KeyCertificateResource(routes).routes(),
                        new AttestationKeyResource(node).routes(),
                        new StatementResource(routes).routes(),
                        new TransferResource(routes).routes())
                .flatMap(List::stream)
                .toList();
    }

    NodeAccess node() {
        return node;
    }

    /** A route that needs no approval. */
    <Q extends Record, R extends Record> Route<Q, R> direct(Endpoint<Q, R> endpoint, Function<KeyCall<Q>, R> handler) {
        return Route.of(endpoint, call -> handler.apply(open(endpoint, call)));
    }

    /** A route whose plan is shown to approvers if it needs any. */
    <Q extends Record, R extends Record> Route<Q, R> planned(
            Endpoint<Q, R> endpoint, Function<KeyCall<Q>, Plan<R>> planner) {
        return direct(endpoint, call -> execute(call, planner.apply(call))).describedBy(api -> {
            KeyCall<Q> call = open(endpoint, api);
            return summary(call, planner.apply(call));
        });
    }

    /** As {@link #planned}, for a call that signs with the key of its path, which may demand approval. */
    <Q extends Record, R extends Record> Route<Q, R> signing(
            Endpoint<Q, R> endpoint, Function<KeyCall<Q>, Plan<R>> planner) {
        return planned(endpoint, planner)
                .assessedBy(call -> impact(
                        endpoint,
                        call,
                        () -> open(endpoint, call).key().constraints().needsApproval()));
    }

    /**
     * The impact of a call whose operation can have the effect {@link Effect#USE}. If this wrongly leaves that out, for
     * example because the key changes next, the token refuses the call.
     *
     * @param hasUse is asked only if the caller may make the call
     */
    static Impact impact(Endpoint<?, ?> endpoint, ApiCall<?> call, BooleanSupplier hasUse) {
        Impact most = Impact.of(endpoint.operation(), SlotSet.of(Parameters.slot(call)));
        most.requireAllowed(call.caller());
        return hasUse.getAsBoolean() ? most : most.withoutKeyUse();
    }

    private static <R> R execute(KeyCall<?> call, Plan<R> plan) {
        call.requireAsApproved(() -> summary(call, plan));
        return plan.action().get();
    }

    private static ChangeSummary summary(KeyCall<?> call, Plan<?> plan) {
        return call.summary(plan.words()).basedOn(plan.basis());
    }

    /** Reaches the call's token, with a login if the operation needs one. */
    <Q extends Record> KeyCall<Q> open(Endpoint<Q, ?> endpoint, ApiCall<Q> call) {
        SlotId slot = Parameters.slot(call);
        return new KeyCall<>(
                call,
                node,
                endpoint.operation().logsIn()
                        ? call.login().keys(node, call, slot)
                        : call.login().keysWithOptionalPin(node, call, slot));
    }

    /** For finding out the outcome of a change after its request has ended. */
    <Q> KeyCall<Q> withoutLogin(ApiCall<Q> call) {
        return new KeyCall<>(call, node, OperatorApplication.keys(node, call, Parameters.slot(call)));
    }

    /** The token asks for the PIN only if a part of the key is private. */
    <Q> KeyCall<Q> asUser(KeyCall<Q> call) {
        if (call.api().login().isPublicOnly()) {
            throw Refusal.of(Fault.USER_NOT_LOGGED_IN);
        }
        return call;
    }
}
