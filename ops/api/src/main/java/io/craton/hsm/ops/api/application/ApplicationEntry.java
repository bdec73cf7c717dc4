package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.ApiEnum;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A registered application, as the API shows it.
 *
 * @param profile the KMIP product, or {@code none}
 * @param interfaces on which its credentials work
 * @param blockedCredentials former credentials
 * @param selfRenewal whether it may renew its own credentials
 * @param settings only if a single, active application is shown
 * @param keys those that the grants select; only on request
 */
public record ApplicationEntry(
        String name,
        String description,
        String profile,
        State state,
        List<String> interfaces,
        List<Rule> credentials,
        List<GeneratedEntry> apiTokens,
        List<GeneratedEntry> accessKeys,
        List<Rule> blockedCredentials,
        List<Rule> grants,
        Limits limits,
        boolean selfRenewal,
        String changedBy,
        Instant changedAt,
        @Nullable ClientSettings settings,
        @Nullable GrantedKeys keys) {
    /**
     * A credential or a grant.
     *
     * @param text the form that requests use
     */
    public record Rule(String text, String words) {}

    public enum State implements ApiEnum {
        ACTIVE,
        REVOKED
    }

    /** An API token or an access key. */
    public record GeneratedEntry(String id, Validity state, Instant expiresAt) {}

    public enum Validity implements ApiEnum {
        VALID,
        /** It expires soon, and has no successor. */
        EXPIRING,
        EXPIRED
    }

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

    /** Its API tokens or its access keys. */
    public List<GeneratedEntry> generated(SecretKind kind) {
        return kind == SecretKind.API_TOKEN ? apiTokens : accessKeys;
    }
}
