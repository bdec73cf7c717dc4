package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.limit.StatefulSigning;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns signing with the stateful keys of a token on and off. */
final class StatefulSigningResource {
    /** @param acceptRisk must be true to turn it on; without it, the refusal states the risk */
    record StatefulSigningRequest(Boolean enabled, @Nullable Boolean acceptRisk) implements OnRecord {}

    record StatefulSigningView(boolean enabled, String risk, String words) {}

    private final KeyRoutes routes;

    StatefulSigningResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(
                        new Endpoint<>(
                                AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW, Nothing.class, StatefulSigningView.class),
                        call -> ask(call.keys(), Optional.empty())),
                routes.planned(
                        new Endpoint<>(
                                AdminOperation.TOKEN_STATEFUL_SIGNING_SET,
                                StatefulSigningRequest.class,
                                StatefulSigningView.class),
                        StatefulSigningResource::plan));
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
