package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.ShownAsDigest;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the issuers whose JWTs can identify applications. {@link #SET} and {@link #REMOVE} have the path variable {@code name}. */
public final class JwtIssuerApi {
    public static final Endpoint<Empty, JwtIssuers> LIST =
            new Endpoint<>(AdminOperation.JWT_ISSUER_LIST, Empty.class, JwtIssuers.class);
    public static final Endpoint<JwtIssuerRequest, ApplicationChanged> SET =
            new Endpoint<>(AdminOperation.JWT_ISSUER_SET, JwtIssuerRequest.class, ApplicationChanged.class);
    public static final Endpoint<Empty, ApplicationChanged> REMOVE =
            new Endpoint<>(AdminOperation.JWT_ISSUER_REMOVE, Empty.class, ApplicationChanged.class);

    /**
     * Without {@code jwksUrl} and {@code jwks}, the keys are found by OpenID Connect Discovery.
     *
     * @param issuer the value of the claim {@code iss}
     * @param audience a value that the claim {@code aud} must have
     * @param jwks a JWKS document with the issuer's public keys
     * @param authorities the CAs of the issuer's HTTPS server, in PEM
     */
    public record JwtIssuerRequest(
            String issuer,
            String audience,
            @Nullable String jwksUrl,
            @ShownAsDigest @Nullable String jwks,
            @ShownAsDigest @Nullable String authorities)
            implements AuditedRequest {}

    public record JwtIssuers(List<JwtIssuerEntry> issuers) {}

    /**
     * @param keys where the keys come from, in words
     * @param applications those with a credential of this issuer
     */
    public record JwtIssuerEntry(
            String name,
            String issuer,
            String audience,
            String jwksUrl,
            String jwks,
            String authorities,
            String keys,
            List<String> applications) {}

    private JwtIssuerApi() {}
}
