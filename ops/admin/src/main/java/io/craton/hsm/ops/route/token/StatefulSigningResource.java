package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.limit.StatefulSigning;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns signing with the stateful keys of a token on and off. */
public final class StatefulSigningResource {
    /** @param acceptRisk must be true to turn it on; without it, the refusal states the risk */
    record StatefulSigningRequest(Boolean enabled, @Nullable Boolean acceptRisk) implements Route.OnRecord {}

    record StatefulSigningView(boolean enabled, String risk, String words) {}

    private final NodeAccess node;

    public StatefulSigningResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW,
                        Route.Nothing.class,
                        StatefulSigningView.class,
                        call -> ask(call, Optional.empty())),
                new Route<>(
                                AdminOperation.TOKEN_STATEFUL_SIGNING_SET,
                                StatefulSigningRequest.class,
                                StatefulSigningView.class,
                                call -> wanted(call.request()).then(isOn -> ask(call, Optional.of(isOn))))
                        .describedBy(call -> wanted(call.request())
                                .then(isOn -> TokenWords.describe(
                                        node,
                                        call,
                                        token -> (isOn ? "Allow" : "Stop") + " signing with the HSS and XMSS keys of "
                                                + token.name()
                                                + (isOn
                                                        ? "; a node started from a disk snapshot can make them forgeable"
                                                        : "")))));
    }

    private static RouteResult<Boolean> wanted(StatefulSigningRequest request) {
        return request.enabled() && !Boolean.TRUE.equals(request.acceptRisk())
                ? RouteResult.refused(ProblemKind.REFUSED, StatefulSigning.RISK + " To accept this, set acceptRisk.")
                : RouteResult.of(request.enabled());
    }

    private RouteResult<StatefulSigningView> ask(ApiCall<?> call, Optional<Boolean> change) {
        return SlotResource.inSlot(
                call,
                slot -> ServingNode.hsm(
                        node,
                        hsm -> RouteResult.of(
                                hsm.ask(
                                        Call.withoutSession(call.principal(), call.deadlineNanos()),
                                        new KeyRequest.StatefulSigning(slot, change)),
                                isOn -> new StatefulSigningView(
                                        isOn,
                                        StatefulSigning.RISK,
                                        "Signing with stateful keys is " + (isOn ? "on" : "off")
                                                + " for the token in slot " + slot.value() + "."))));
    }
}
