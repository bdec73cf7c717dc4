package io.craton.hsm.core.application;

import java.util.stream.Stream;

/**
 * An issuer whose JWTs can be {@linkplain Credential.Jwt credentials}. Without {@code jwksUrl} and {@code jwks}, its keys
 * are found by OpenID Connect Discovery. Absent values are empty.
 *
 * @param issuer the exact value of the claim {@code iss}
 * @param audience a value that the claim {@code aud} must have
 * @param jwks its public keys (RFC 7517), if nodes shall not fetch them
 * @param authorities the CAs of its HTTPS server in PEM, instead of those of the Java platform
 * @param generation the revision that stored this definition. Sign-in tokens are bound to it, so that they do not return
 *     with an earlier definition
 */
public record JwtIssuer(
        String name, String issuer, String audience, String jwksUrl, String jwks, String authorities, long generation) {
    /** Every JWT is compared with all of them. */
    public static final int MAX_ISSUERS = 64;

    /** Of the keys, and of the CAs. */
    public static final int MAX_DOCUMENT_CHARS = 16 * 1024;

    public JwtIssuer {
        ApplicationMachine.requireName(name);
        if (issuer.isBlank() || audience.isBlank()) {
            throw new IllegalArgumentException("a JWT issuer needs an issuer and an audience");
        }
        if (Stream.of(issuer, audience, jwksUrl)
                .anyMatch(it -> it.length() > Credential.MAX_CHARS || it.chars().anyMatch(Character::isISOControl))) {
            throw new IllegalArgumentException("the issuer, the audience and the JWKS URL have at most "
                    + Credential.MAX_CHARS + " characters and no control characters");
        }
        if (jwks.length() > MAX_DOCUMENT_CHARS || authorities.length() > MAX_DOCUMENT_CHARS) {
            throw new IllegalArgumentException(
                    "the keys and the CAs have at most " + MAX_DOCUMENT_CHARS + " characters each");
        }
        if (!jwks.isEmpty() && !(jwksUrl.isEmpty() && authorities.isEmpty())) {
            throw new IllegalArgumentException("an issuer with given keys has no JWKS URL and no CAs");
        }
    }

    /** A definition that is not stored yet. */
    public JwtIssuer(String name, String issuer, String audience, String jwksUrl, String jwks, String authorities) {
        this(name, issuer, audience, jwksUrl, jwks, authorities, 0);
    }

    JwtIssuer withGeneration(long revision) {
        return new JwtIssuer(name, issuer, audience, jwksUrl, jwks, authorities, revision);
    }

    /** For example {@code keys from https://example.com/jwks}. */
    public String describeKeys() {
        if (!jwks.isEmpty()) {
            return "stored keys";
        }
        return (jwksUrl.isEmpty() ? "keys by discovery" : "keys from " + jwksUrl)
                + (authorities.isEmpty() ? "" : ", with its own CA");
    }
}
