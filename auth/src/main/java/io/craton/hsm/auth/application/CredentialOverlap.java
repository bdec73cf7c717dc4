package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.Credential;
import java.util.Optional;

/**
 * Tells whether one client could match two credentials. The {@link AllowList} then prefers one of them or refuses the
 * client, so a new credential can take clients away from another application.
 */
public final class CredentialOverlap {
    private CredentialOverlap() {}

    public static boolean isPossible(Credential one, Credential other) {
        return includes(one, other) || includes(other, one);
    }

    private static boolean includes(Credential wide, Credential other) {
        return switch (wide) {
            case Credential.CommonName(String name)
            when other instanceof Credential.Subject(String subject) ->
                CommonName.in(subject).equals(Optional.of(name));
            // Only the node's system knows the members of a group, and the numbers of users.
            case Credential.UnixGroup _, Credential.UnixUser _ ->
                other instanceof Credential.UnixGroup || other instanceof Credential.UnixUser;
            case Credential.Jwt jwt ->
                other instanceof Credential.Jwt second
                        && jwt.issuer().equals(second.issuer())
                        && jwt.claims().entrySet().stream()
                                .allMatch(claim ->
                                        agree(claim.getValue(), second.claims().getOrDefault(claim.getKey(), "*")));
            case Credential.CommonName _, Credential.Subject _, Credential.Enrolled _, Credential.Generated _ ->
                wide.equals(other);
        };
    }

    /** Either value may end in {@code *} for a prefix. */
    private static boolean agree(String one, String other) {
        return one.equals(other) || isPrefix(one, other) || isPrefix(other, one);
    }

    private static boolean isPrefix(String pattern, String value) {
        return pattern.endsWith("*") && value.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
