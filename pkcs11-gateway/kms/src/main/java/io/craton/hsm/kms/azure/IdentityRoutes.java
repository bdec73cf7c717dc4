package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints at which Azure's credentials get an access token, which is a sign-in token: that of a managed identity
 * in App Service, and that for client credentials (RFC 6749, section 4.4).
 */
final class IdentityRoutes {
    private static final String MANAGED = "/" + VaultAddress.TENANT + "/token";
    private static final String OAUTH = "/" + VaultAddress.TENANT + "/oauth2/v2.0/token";
    private static final String OAUTH_V1 = "/" + VaultAddress.TENANT + "/oauth2/token";
    private static final String DISCOVERY = "/" + VaultAddress.TENANT + "/v2.0/.well-known/openid-configuration";
    private static final Set<String> PATHS = Set.of(MANAGED, OAUTH, OAUTH_V1, DISCOVERY);

    /** Room for the longest JWT. */
    private static final int MAX_FORM_BYTES = 32 << 10;

    @JsonNaming(SnakeCaseStrategy.class)
    record AccessToken(
            String accessToken,
            String tokenType,
            String expiresOn,
            long expiresIn,
            @Nullable String resource) {
        @Override
        public String toString() {
            return "an access token";
        }
    }

    /** Clients require all four, and call only the first. */
    @JsonNaming(SnakeCaseStrategy.class)
    record Discovery(String tokenEndpoint, String issuer, String authorizationEndpoint, String jwksUri) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record Failure(String error, String errorDescription) {}

    private final KmsAccess access;

    IdentityRoutes(KmsAccess access) {
        this.access = access;
    }

    static boolean serves(KmsRequest request) {
        return PATHS.contains(request.path());
    }

    Object handle(KmsRequest request) {
        VaultAddress address = VaultAddress.of(request);
        String tenant = address.tenantUrl();
        return switch (request.method() + " " + request.path()) {
            case "GET " + MANAGED -> managedIdentity(request);
            case "POST " + OAUTH, "POST " + OAUTH_V1 -> clientCredentials(request);
            case "GET " + DISCOVERY ->
                new Discovery(
                        address.url() + OAUTH,
                        tenant + "/v2.0",
                        tenant + "/oauth2/v2.0/authorize",
                        tenant + "/discovery/v2.0/keys");
            default -> throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "This path does not take this method.");
        };
    }

    private AccessToken managedIdentity(KmsRequest request) {
        String resource = request.parameters().getOrDefault("resource", "");
        requireOwn(request, resource);
        return token(signIn(request, request.header("x-identity-header").orElse(null)), resource);
    }

    private AccessToken clientCredentials(KmsRequest request) {
        if (request.body().length > MAX_FORM_BYTES) {
            throw new Refusal(ProblemKind.TOO_LARGE, "The form must not be longer than " + MAX_FORM_BYTES + " bytes.");
        }
        Map<String, String> form = KmsRequest.parameters(new String(request.body(), StandardCharsets.UTF_8));
        if (!"client_credentials".equals(form.get("grant_type"))) {
            throw Refusal.malformed("The grant_type must be client_credentials.");
        }
        boolean isV1 = request.path().equals(OAUTH_V1);
        // Some clients add the scopes of OpenID Connect.
        String resource = Stream.of(
                        form.getOrDefault(isV1 ? "resource" : "scope", "").split(" ", -1))
                .filter(it -> it.contains("/"))
                .collect(Collectors.joining(" "));
        requireOwn(request, resource);
        SignInToken token =
                signIn(request, form.get(form.containsKey("client_secret") ? "client_secret" : "client_assertion"));
        if (!token.application().peer().name().equals(form.get("client_id"))) {
            throw new Refusal(ProblemKind.NOT_SIGNED_IN, "The client_id must be the name of the application.");
        }
        return token(token, isV1 ? resource : null);
    }

    /** A program that also uses other services would otherwise send them a token that is valid here. */
    private static void requireOwn(KmsRequest request, String resource) {
        VaultAddress address = VaultAddress.of(request);
        String wanted = resource.replaceFirst("/(\\.default)?$", "");
        if (Stream.of(address.resource(), address.url(), address.domainUrl()).noneMatch(wanted::equalsIgnoreCase)) {
            throw Refusal.malformed("This address issues tokens only for the resource " + address.resource()
                    + ". Use the same host and port for the token endpoint and the vault.");
        }
    }

    private SignInToken signIn(KmsRequest request, @Nullable String credential) {
        if (credential == null) {
            throw new Refusal(ProblemKind.NOT_SIGNED_IN, "The request has no credential.");
        }
        return access.signIn(ApplicationInterface.AZURE, request, new Proof.Bearer(credential));
    }

    private static AccessToken token(SignInToken token, @Nullable String resource) {
        return new AccessToken(
                token.token(),
                "Bearer",
                Long.toString(token.expires().getEpochSecond()),
                Math.max(
                        0,
                        Duration.between(TimeOfDay.CLOCK.instant(), token.expires())
                                .toSeconds()),
                resource);
    }

    /** RFC 6749, section 5.2. */
    static Failure failure(int status, String message) {
        return new Failure(
                status == 401 ? "invalid_client" : status < 429 ? "invalid_request" : "temporarily_unavailable",
                message);
    }
}
