package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Credentials.DeviceCode;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Done;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OptionalServices;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.FormEncoded;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** OpenID Connect device sign-in and back-channel logout. */
public final class OpenIdResource {
    private static final Logger LOG = LoggerFactory.getLogger(OpenIdResource.class);

    /** @param provider a name from {@code openId} in {@code GET /api/v1/providers} */
    record Start(String provider) {}

    /**
     * @param device the code to poll with, on any node; a secret, because it yields the sign-in
     * @param userCode the code that the user enters at {@code address}
     * @param intervalSeconds the polling interval; add five seconds after each {@code slow-down}
     * @param lifetimeSeconds the time until the codes expire
     */
    record Started(String device, String userCode, String address, long intervalSeconds, long lifetimeSeconds) {}

    record SignInRequest(String provider, Pin device) {}

    /** @param logout_token named as in OpenID Connect Back-Channel Logout 1.0, section 2.5 */
    record Logout(String logout_token) implements FormEncoded {}

    private final NodeAccess node;

    public OpenIdResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.SIGN_IN_START_DEVICE, Start.class, Started.class, this::start),
                new Route<>(AdminOperation.SIGN_IN_POLL_DEVICE, SignInRequest.class, SignInView.class, this::ask),
                new Route<>(AdminOperation.SIGN_IN_BACK_CHANNEL_LOGOUT, Logout.class, Done.class, this::logout));
    }

    private Started start(ApiCall<Start> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            try {
                var begun = signIn.beginOnDevice(call.request().provider(), SourceAddress.ofLiteral(call.source()))
                        .orElseThrow(
                                () -> Refusal.conflict(
                                        "There is no such OpenID provider, or too many sign-ins are waiting for confirmation."));
                return new Started(
                        begun.code().code(),
                        begun.userCode(),
                        begun.address().toString(),
                        begun.interval().toSeconds(),
                        begun.lifetime().toSeconds());
            } catch (IOException e) {
                LOG.warn(
                        "request {}: provider {}: {}",
                        call.requestId(),
                        call.request().provider(),
                        e.getMessage());
                throw new Refusal(
                        ProblemKind.UNAVAILABLE, "The provider is not responding or does not support device sign-in.");
            }
        });
    }

    private SignInView ask(ApiCall<SignInRequest> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            try (Pin device = call.request().device()) {
                return SignInView.of(signIn.signIn(
                        call.request().provider(),
                        new DeviceCode(device.text()),
                        SourceAddress.ofLiteral(call.source())));
            }
        });
    }

    /** Section 2.8 requires status 400 for a rejected token. */
    private Done logout(ApiCall<Logout> call) {
        return OptionalServices.ofSignIn(node, signIn -> {
            Optional<SignInRefusal> refusal = signIn.endAtProvider(
                    call.parameter("provider"), call.request().logout_token());
            if (refusal.isPresent()) {
                throw Refusal.malformed("The logout token was not accepted.");
            }
            return Done.DONE;
        });
    }
}
