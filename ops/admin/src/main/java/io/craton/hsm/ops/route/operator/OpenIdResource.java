package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Credentials.DeviceCode;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInApi.BackChannelLogout;
import io.craton.hsm.ops.api.operator.SignInApi.DevicePoll;
import io.craton.hsm.ops.api.operator.SignInApi.DeviceStart;
import io.craton.hsm.ops.api.operator.SignInApi.DeviceStarted;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** OpenID Connect device sign-in and back-channel logout. */
public final class OpenIdResource {
    private static final Logger LOG = LoggerFactory.getLogger(OpenIdResource.class);

    private final NodeAccess node;

    public OpenIdResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(SignInApi.START_DEVICE, this::start),
                Route.of(SignInApi.POLL_DEVICE, this::ask),
                Route.of(SignInApi.BACK_CHANNEL_LOGOUT, this::logout));
    }

    private DeviceStarted start(ApiCall<DeviceStart> call) {
        return Refusals.ofSignIn(node, signIn -> {
            try {
                var begun = signIn.beginOnDevice(call.request().provider(), SourceAddress.ofLiteral(call.source()))
                        .orElseThrow(
                                () -> Refusal.conflict(
                                        "There is no such OpenID provider, or too many sign-ins are waiting for confirmation."));
                return new DeviceStarted(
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

    private SignInView ask(ApiCall<DevicePoll> call) {
        return Refusals.ofSignIn(node, signIn -> {
            try (Pin device = call.request().device()) {
                return SignInViews.of(signIn.signIn(
                        call.request().provider(),
                        new DeviceCode(device.text()),
                        SourceAddress.ofLiteral(call.source())));
            }
        });
    }

    /** Section 2.8 requires status 400 for a rejected token. */
    private Empty logout(ApiCall<BackChannelLogout> call) {
        return Refusals.ofSignIn(node, signIn -> {
            Optional<SignInRefusal> refusal = signIn.endAtProvider(
                    call.parameter("provider"), call.request().logout_token());
            if (refusal.isPresent()) {
                throw Refusal.malformed("The logout token was not accepted.");
            }
            return new Empty();
        });
    }
}
