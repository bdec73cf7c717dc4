package io.craton.hsm.auth.oidc;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.AuthorizationResponse;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignInRefusal.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs in a browser with the authorization code flow (OpenID Connect Core 1.0, section 3.1) and PKCE (RFC 7636, S256).
 * The state, nonce and code verifier are derived from one random value in the browser's cookie. Nodes therefore store
 * nothing, the browser can return to any node, and no other browser can finish the sign-in. Thread-safe.
 */
public final class OidcAuthenticator implements Authenticator<AuthorizationResponse> {
    private final OidcProvider provider;
    private final OidcTokens tokens;
    private final SecureRandom random;

    /**
     * A started sign-in.
     *
     * @param location the URL to which the browser is redirected
     * @param browserState the value for a cookie that must be HttpOnly, Secure and SameSite=Lax, and expire after a few
     *     minutes
     */
    public record Beginning(URI location, String browserState) {
        @Override
        public String toString() {
            return "Beginning";
        }
    }

    public OidcAuthenticator(OidcProvider provider, SecureRandom random) {
        this.provider = provider;
        this.tokens = new OidcTokens(provider);
        this.random = random;
    }

    @Override
    public String provider() {
        return provider.settings().provider();
    }

    /** @throws IOException if the provider's authorization endpoint cannot be determined */
    public Beginning begin() throws IOException {
        URI endpoint = provider.metadata().getAuthorizationEndpointURI();
        if (endpoint == null || !OidcSettings.isSafe(endpoint)) {
            throw new IOException("the provider has no https authorization endpoint");
        }
        try (SessionToken seed = SessionToken.random(random)) {
            String browserState = seed.text();
            AuthenticationRequest request = new AuthenticationRequest.Builder(
                            new ResponseType(ResponseType.Value.CODE),
                            tokens.scope(),
                            provider.clientId(),
                            provider.settings().client().redirect())
                    .endpointURI(endpoint)
                    .state(new State(derive(browserState, "state")))
                    .nonce(new Nonce(derive(browserState, "nonce")))
                    .codeChallenge(new CodeVerifier(derive(browserState, "verifier")), CodeChallengeMethod.S256)
                    .build();
            return new Beginning(request.toURI(), browserState);
        }
    }

    @Override
    public Identification identify(AuthorizationResponse credentials) {
        if (SessionToken.parse(credentials.browserState()).isEmpty()) {
            return Identification.refused(Reason.MALFORMED, "no sign-in was started in this browser");
        }
        Map<String, List<String>> parameters = credentials.parameters();
        if (parameters.values().stream().anyMatch(values -> values.size() != 1)) {
            return Identification.refused(Reason.MALFORMED, "a parameter is repeated or has no value");
        }
        String state = derive(credentials.browserState(), "state");
        if (!MessageDigest.isEqual(bytes(state), bytes(one(parameters, "state").orElse("")))) {
            return Identification.refused(
                    Reason.WRONG_CREDENTIALS, "state: does not match the sign-in started in this browser");
        }
        try {
            Optional<String> wrongIssuer = wrongIssuer(one(parameters, "iss"));
            if (wrongIssuer.isPresent()) {
                return Identification.refused(Reason.TOKEN_REFUSED, wrongIssuer.get());
            }
        } catch (IOException e) {
            return Identification.refused(Reason.PROVIDER_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        Optional<String> error = one(parameters, "error");
        Optional<String> code = one(parameters, "code");
        if (error.isPresent() || code.isEmpty() || code.get().isBlank()) {
            return Identification.refused(Reason.WRONG_CREDENTIALS, "no code: " + error.orElse("and no error"));
        }
        return tokens.exchange(
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code.get()),
                        provider.settings().client().redirect(),
                        new CodeVerifier(derive(credentials.browserState(), "verifier"))),
                new Nonce(derive(credentials.browserState(), "nonce")));
    }

    /** Defends against mix-up attacks (RFC 9207, section 2.4). */
    private Optional<String> wrongIssuer(Optional<String> issuer) throws IOException {
        if (issuer.isEmpty()) {
            return provider.metadata().supportsAuthorizationResponseIssuerParam()
                    ? Optional.of("iss: missing from the response")
                    : Optional.empty();
        }
        return issuer.get().equals(provider.settings().issuer().toString())
                ? Optional.empty()
                : Optional.of("iss: the response is from another provider");
    }

    private static Optional<String> one(Map<String, List<String>> parameters, String name) {
        return Optional.ofNullable(parameters.get(name)).map(List::getFirst);
    }

    /** Returns 43 characters, the minimum length of a code verifier (RFC 7636, section 4.1). */
    private static String derive(String browserState, String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(bytes(browserState), "HmacSHA256"));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(bytes(purpose)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
