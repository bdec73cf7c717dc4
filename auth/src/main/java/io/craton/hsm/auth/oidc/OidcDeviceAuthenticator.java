package io.craton.hsm.auth.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.DeviceCode;
import io.craton.hsm.auth.SignInRefusal.Reason;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/**
 * Signs in the command line with the device flow (RFC 8628). The user confirms in any browser while the command line
 * polls. Thread-safe.
 */
public final class OidcDeviceAuthenticator implements Authenticator<DeviceCode> {
    private static final int MAX_CODE_CHARS = 4_096;

    private final OidcProvider provider;
    private final OidcTokens tokens;

    /**
     * A started sign-in.
     *
     * @param code the secret with which the command line polls
     * @param userCode the code that the user enters at {@code address}
     * @param interval the time between polls
     * @param lifetime the time until the sign-in expires
     */
    public record Beginning(DeviceCode code, String userCode, URI address, Duration interval, Duration lifetime) {}

    public OidcDeviceAuthenticator(OidcProvider provider) {
        this.provider = provider;
        this.tokens = new OidcTokens(provider);
    }

    @Override
    public String provider() {
        return provider.settings().provider();
    }

    /** @throws IOException when the provider does not answer, or does not offer this flow */
    public Beginning begin() throws IOException {
        URI endpoint = provider.metadata().getDeviceAuthorizationEndpointURI();
        if (endpoint == null) {
            throw new IOException("the provider offers no device flow");
        }
        DeviceAuthorizationRequest request = new DeviceAuthorizationRequest.Builder(provider.clientAuthentication())
                .endpointURI(endpoint)
                .scope(tokens.scope())
                .build();
        try {
            DeviceAuthorizationResponse response =
                    DeviceAuthorizationResponse.parse(request.toHTTPRequest().send(provider.http()));
            if (!response.indicatesSuccess()) {
                throw new IOException(
                        OidcProvider.describe(response.toErrorResponse().getErrorObject()));
            }
            DeviceAuthorizationSuccessResponse begun = response.toSuccessResponse();
            if (!OidcSettings.isSafe(begun.getVerificationURI())) {
                throw new IOException("the provider has no https verification address");
            }
            return new Beginning(
                    new DeviceCode(begun.getDeviceCode().getValue()),
                    begun.getUserCode().getValue(),
                    begun.getVerificationURI(),
                    Duration.ofSeconds(begun.getInterval()),
                    Duration.ofSeconds(begun.getLifetime()));
        } catch (ParseException e) {
            throw new IOException("cannot parse the provider's response", e);
        }
    }

    /** Returns {@link Reason#PENDING} until the user has confirmed. */
    @Override
    public Identification identify(DeviceCode credentials) {
        if (credentials.code().isBlank() || credentials.code().length() > MAX_CODE_CHARS) {
            return Identification.refused(
                    Reason.MALFORMED, "a code of " + credentials.code().length() + " characters");
        }
        return tokens.exchange(
                new DeviceCodeGrant(new com.nimbusds.oauth2.sdk.device.DeviceCode(credentials.code())), null);
    }
}
