package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FormEncoded;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInView.OperatorView;
import java.util.List;

/** The operations that sign an operator in and out. A sign-in can continue on any node. */
public final class SignInApi {
    public static final Endpoint<Empty, ProvidersView> LIST_PROVIDERS =
            new Endpoint<>(AdminOperation.SIGN_IN_LIST_PROVIDERS, Empty.class, ProvidersView.class);
    public static final Endpoint<PasswordRequest, SignInView> PASSWORD =
            new Endpoint<>(AdminOperation.SIGN_IN_PASSWORD, PasswordRequest.class, SignInView.class);
    public static final Endpoint<Empty, SignInView> CERTIFICATE =
            new Endpoint<>(AdminOperation.SIGN_IN_CERTIFICATE, Empty.class, SignInView.class);
    public static final Endpoint<CodeRequest, SignInView> CODE =
            new Endpoint<>(AdminOperation.SIGN_IN_CODE, CodeRequest.class, SignInView.class);
    public static final Endpoint<EnrolmentRequest, EnrolmentView> ENROL =
            new Endpoint<>(AdminOperation.SIGN_IN_ENROL, EnrolmentRequest.class, EnrolmentView.class);
    public static final Endpoint<Empty, OperatorView> SHOW =
            new Endpoint<>(AdminOperation.SIGN_IN_SHOW, Empty.class, OperatorView.class);
    public static final Endpoint<SignOutRequest, Empty> END =
            new Endpoint<>(AdminOperation.SIGN_IN_END, SignOutRequest.class, Empty.class);
    public static final Endpoint<DeviceStart, DeviceStarted> START_DEVICE =
            new Endpoint<>(AdminOperation.SIGN_IN_START_DEVICE, DeviceStart.class, DeviceStarted.class);
    public static final Endpoint<DevicePoll, SignInView> POLL_DEVICE =
            new Endpoint<>(AdminOperation.SIGN_IN_POLL_DEVICE, DevicePoll.class, SignInView.class);
    public static final Endpoint<BackChannelLogout, Empty> BACK_CHANNEL_LOGOUT =
            new Endpoint<>(AdminOperation.SIGN_IN_BACK_CHANNEL_LOGOUT, BackChannelLogout.class, Empty.class);

    /** @param provider a name from {@code GET /api/v1/providers} */
    public record PasswordRequest(String provider, String name, Pin password) {}

    /** @param pending the token from the previous step */
    public record CodeRequest(Pin pending, Pin code) {}

    public record EnrolmentRequest(Pin pending) {}

    public record SignOutRequest(Pin token) {}

    /** @param uri for an authenticator app; {@code svg} shows it as a QR code */
    public record EnrolmentView(String uri, String svg) {}

    /**
     * @param providers the password providers
     * @param openId the OpenID providers, for device and console sign-in
     */
    public record ProvidersView(List<String> providers, List<String> openId) {}

    /** @param provider a name from {@code openId} in {@code GET /api/v1/providers} */
    public record DeviceStart(String provider) {}

    /**
     * @param device the code to poll with, on any node; a secret, because it yields the sign-in
     * @param userCode the code that the user enters at {@code address}
     * @param intervalSeconds the polling interval; add five seconds after each {@code slow-down}
     * @param lifetimeSeconds the time until the codes expire
     */
    public record DeviceStarted(
            String device, String userCode, String address, long intervalSeconds, long lifetimeSeconds) {}

    public record DevicePoll(String provider, Pin device) {}

    /** @param logout_token named as in OpenID Connect Back-Channel Logout 1.0, section 2.5 */
    public record BackChannelLogout(String logout_token) implements FormEncoded {}

    private SignInApi() {}
}
