package io.craton.hsm.ops.api.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A registered application, as the API shows it.
 *
 * @param profile the KMIP product, or {@code none}
 * @param state {@code active} or {@code revoked}
 * @param interfaces on which its credentials work
 * @param blockedCredentials former credentials
 * @param settings only if a single, active application is shown
 * @param keys those that the grants select; only on request
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ApplicationEntry(
        String name,
        String description,
        String profile,
        String state,
        List<String> interfaces,
        List<Rule> credentials,
        List<GeneratedEntry> apiTokens,
        List<GeneratedEntry> accessKeys,
        List<Rule> blockedCredentials,
        List<Rule> grants,
        Limits limits,
        String changedBy,
        String changedAt,
        @Nullable ClientSettings settings,
        @Nullable GrantedKeys keys) {
    /**
     * A credential or a grant.
     *
     * @param text the form that requests use
     */
    public record Rule(String text, String words) {}

    /** @param state {@code valid}, {@code expiring} (within two weeks, and without a successor) or {@code expired} */
    public record GeneratedEntry(String id, String state, String expiresAt) {}

    /** 0 means no limit for the rates, and the node's default for the others. */
    public record Limits(
            int signaturesPerSecond, int operationsPerSecond, int connections, int sessions, int requestMegabytes) {}

    /**
     * @param complete false if there are more, or some keys could not be checked in time or without a PIN
     * @param unmatchedGrants those that are known to match no key, and do not allow creating one
     */
    public record GrantedKeys(List<GrantedKey> found, boolean complete, List<String> unmatchedGrants) {}

    /** @param token its label */
    public record GrantedKey(int slot, String token, String label) {}
}
