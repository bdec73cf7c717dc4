package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.limit.StatefulSigning;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.StatefulSigningRequest;
import io.craton.hsm.ops.api.token.TokenApi.StatefulSigningView;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;

/** Turns signing with the stateful keys of a token on and off. */
final class StatefulSigningResource {

    private final KeyRoutes routes;

    StatefulSigningResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(TokenApi.STATEFUL_SIGNING, call -> ask(call.keys(), Optional.empty())),
                routes.planned(TokenApi.SET_STATEFUL_SIGNING, StatefulSigningResource::plan));
    }

    private static KeyRoutes.Plan<StatefulSigningView> plan(KeyCall<StatefulSigningRequest> call) {
        boolean isOn = call.request().enabled();
        if (isOn && !KeyCall.isSet(call.request().acceptRisk())) {
            throw new Refusal(ProblemKind.REFUSED, StatefulSigning.RISK + " To accept this, set acceptRisk.");
        }
        return new KeyRoutes.Plan<>(
                token -> (isOn ? "Allow" : "Stop") + " signing with the HSS and XMSS keys of " + token
                        + (isOn ? "; a node started from a disk snapshot can make them forgeable" : ""),
                "",
                () -> ask(call.keys(), Optional.of(isOn)));
    }

    private static StatefulSigningView ask(KeyService keys, Optional<Boolean> change) {
        String token = Wording.quote(keys.tokenLabel());
        boolean isOn = keys.limits().statefulSigning(change);
        return new StatefulSigningView(
                isOn,
                StatefulSigning.RISK,
                "Signing with stateful keys is " + (isOn ? "on" : "off") + " for token " + token + ".");
    }
}
