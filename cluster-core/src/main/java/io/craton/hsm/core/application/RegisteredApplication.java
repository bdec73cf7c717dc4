package io.craton.hsm.core.application;

import io.craton.hsm.core.access.AccessPolicy;
import java.util.List;

/**
 * An entry of the {@link ApplicationRegistry}. Immutable.
 *
 * @param generation the revision that created it, or {@link #IMPORTED}. Tickets and sessions are bound to it, so that
 *     they do not pass to a later application of the same name
 * @param credentials empty if the application is revoked
 * @param blocked former credentials. Their holders are refused, so that they do not fall back to a wildcard
 */
public record RegisteredApplication(
        String name,
        long generation,
        String description,
        List<Credential> credentials,
        List<Credential> blocked,
        AccessPolicy policy,
        ResourceLimits limits,
        boolean revoked,
        Author changed) {
    /** The generation of entries from the configuration file. Their processes keep their sessions at the import. */
    public static final long IMPORTED = 0;

    /** Who made a change, and when. */
    public record Author(String name, long atMillis) {}

    public RegisteredApplication {
        credentials = List.copyOf(credentials);
        // No wildcard admits an API token.
        blocked = blocked.stream()
                .filter(it -> !(it instanceof Credential.ApiToken))
                .toList();
        if (name.isEmpty()
                || (revoked && !(credentials.isEmpty() && policy.slots().isEmpty()))) {
            throw new IllegalArgumentException("an application has a name, and no access once it is revoked");
        }
    }

    public boolean isImported() {
        return generation == IMPORTED;
    }

    /** Including expired ones, which stay until the next one is created. */
    public List<Credential.ApiToken> apiTokens() {
        return credentials.stream()
                .filter(Credential.ApiToken.class::isInstance)
                .map(Credential.ApiToken.class::cast)
                .toList();
    }

    /** Whether it admits callers that no other application names. */
    public boolean isWildcard() {
        return credentials.stream().anyMatch(Credential::isWildcard);
    }

    RegisteredApplication withCredentials(List<Credential> admitted, List<Credential> refused) {
        return new RegisteredApplication(
                name, generation, description, admitted, refused, policy, limits, revoked, changed);
    }

    RegisteredApplication withSettings(String text, AccessPolicy access, ResourceLimits resources, Author author) {
        return new RegisteredApplication(
                name, generation, text, credentials, blocked, access, resources, revoked, author);
    }
}
