package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.Credentials.AuthorizationResponse;
import io.craton.hsm.auth.Credentials.DeviceCode;
import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.oidc.OidcAuthenticator;
import io.craton.hsm.auth.oidc.OidcDeviceAuthenticator;
import io.craton.hsm.auth.oidc.OidcLogout;
import io.craton.hsm.auth.oidc.OidcLogout.Reading;
import io.craton.hsm.auth.oidc.OidcProvider;
import io.craton.hsm.auth.oidc.OidcSettings;
import io.craton.hsm.auth.signin.SignInService;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;

/** An OpenID provider: its sign-in flows and its logout. Thread-safe. */
final class OpenIdProvider implements ProviderCheck, AutoCloseable {
    private final String name;
    private final OidcProvider provider;
    private final OidcAuthenticator browsers;
    private final OidcDeviceAuthenticator devices;
    private final OidcLogout logout;

    /** The pending device sign-ins that started on this node. */
    private final DeviceSignIns pending = new DeviceSignIns();

    /** Does not contact the provider. */
    OpenIdProvider(OidcSettings settings, Clock clock) {
        this.name = settings.provider();

        this.provider = new OidcProvider(settings, clock);
        this.browsers = new OidcAuthenticator(provider, ModuleRandom.secure());
        this.devices = new OidcDeviceAuthenticator(provider);
        this.logout = new OidcLogout(provider);
    }

    String name() {
        return name;
    }

    /** @throws IOException if the provider is unreachable */
    OidcAuthenticator.Beginning beginInBrowser() throws IOException {
        return browsers.begin();
    }

    SignIn signIn(SignInService signIns, RoleMapping mapping, AuthorizationResponse credentials, SourceAddress source) {
        return signIns.signIn(browsers, mapping, credentials, source);
    }

    /**
     * Empty if too many device sign-ins are pending.
     *
     * @throws IOException if the provider is unreachable or does not support the device flow
     */
    Optional<OidcDeviceAuthenticator.Beginning> beginOnDevice(SourceAddress source) throws IOException {
        if (!pending.take(source, System.nanoTime())) {
            return Optional.empty();
        }
        boolean asked = false;
        try {
            OidcDeviceAuthenticator.Beginning beginning = devices.begin();
            asked = true;
            return Optional.of(beginning);
        } finally {
            if (!asked) {
                pending.end(source);
            }
        }
    }

    /** Refused with {@link Reason#PENDING} or {@link Reason#ASKED_TOO_OFTEN} until the operator confirms. */
    SignIn signIn(SignInService signIns, RoleMapping mapping, DeviceCode credentials, SourceAddress source) {
        SignIn result = signIns.signIn(devices, mapping, credentials, source);
        if (!isWaiting(result)) {
            pending.end(source);
        }
        return result;
    }

    /** Whether the operator still has to confirm the sign-in. */
    static boolean isWaiting(SignIn result) {
        return result instanceof SignIn.Refused(SignInRefusal(Reason reason, String _))
                && (reason == Reason.PENDING || reason == Reason.ASKED_TOO_OFTEN);
    }

    /** Ends the sessions that a logout token names. Returns the refusal if the token is not accepted. */
    Optional<SignInRefusal> end(SignInService signIns, String logoutToken) {
        return switch (logout.read(logoutToken)) {
            case Reading.Ended(var command) -> {
                signIns.end(command);
                yield Optional.empty();
            }
            case Reading.Refused(var refusal) -> Optional.of(refusal);
        };
    }

    @Override
    public Result check() {
        return provider.check();
    }

    @Override
    public void close() {
        provider.close();
    }
}
