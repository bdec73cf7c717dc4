package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether one client could match two credentials. The {@link AllowList} then prefers one of them or refuses the
 * client, so a new credential can take clients away from another application.
 */
public final class CredentialOverlap {
    private CredentialOverlap() {}

    public static boolean isPossible(Credential one, Credential other, List<JwtIssuer> issuers) {
        return includes(one, other, issuers) || includes(other, one, issuers);
    }

    /** Whether every JWT that matches {@code narrow} also matches {@code wide}, and they are not the same. */
    static boolean isNarrower(Credential.Jwt narrow, Credential.Jwt wide) {
        return !narrow.equals(wide)
                && narrow.issuer().equals(wide.issuer())
                && wide.claims().entrySet().stream().allMatch(claim -> {
                    String value = narrow.claims().get(claim.getKey());
                    return value != null && (value.equals(claim.getValue()) || isPrefix(claim.getValue(), value));
                });
    }

    private static boolean includes(Credential wide, Credential other, List<JwtIssuer> issuers) {
        return switch (wide) {
            case Credential.CommonName(String name)
            when other instanceof Credential.Subject(String subject) ->
                CommonName.in(subject).equals(Optional.of(name));
            // Only the node's system knows the members of a group, and the numbers of users.
            case Credential.UnixGroup _, Credential.UnixUser _ ->
                other instanceof Credential.UnixGroup || other instanceof Credential.UnixUser;
            // Any other claim can be a list with both values. The subject is one string (RFC 7519, section 4.1.2).
            case Credential.Jwt jwt ->
                other instanceof Credential.Jwt second
                        && signer(jwt, issuers).equals(signer(second, issuers))
                        && agree(
                                jwt.claims().getOrDefault("sub", "*"),
                                second.claims().getOrDefault("sub", "*"));
            case Credential.CommonName _, Credential.Subject _, Credential.Enrolled _, Credential.Generated _ ->
                wide.equals(other);
        };
    }

    /** Several issuers can have the same claim {@code iss}, and one JWT can be for all their audiences. */
    private static String signer(Credential.Jwt jwt, List<JwtIssuer> issuers) {
        return issuers.stream()
                .filter(it -> it.name().equals(jwt.issuer()))
                .map(JwtIssuer::issuer)
                .findFirst()
                .orElse(jwt.issuer());
    }

    /** Either value may end in {@code *} for a prefix. */
    private static boolean agree(String one, String other) {
        return one.equals(other) || isPrefix(one, other) || isPrefix(other, one);
    }

    private static boolean isPrefix(String pattern, String value) {
        return pattern.endsWith("*") && value.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
