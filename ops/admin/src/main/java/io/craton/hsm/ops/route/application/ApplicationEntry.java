package io.craton.hsm.ops.route.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A registered application, as the API shows it.
 *
 * @param profile the KMIP product, or {@code none}
 * @param state {@code active} or {@code revoked}
 * @param imported whether it comes from a configuration file; the slots in its certificates then restrict it too
 * @param wildcard whether it admits callers that no other application names
 * @param blockedCredentials former credentials, which no wildcard admits
 * @param changedAt absent for an entry that has not been imported yet
 * @param settings only if a single, active application is shown
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ApplicationEntry(
        String name,
        String description,
        String profile,
        String state,
        boolean imported,
        boolean wildcard,
        List<Rule> credentials,
        List<GeneratedEntry> apiTokens,
        List<GeneratedEntry> accessKeys,
        List<Rule> blockedCredentials,
        List<Rule> grants,
        Limits limits,
        String changedBy,
        @Nullable String changedAt,
        @Nullable ClientSettings settings) {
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

    static ApplicationEntry of(RegisteredApplication application, NodeAccess node, @Nullable ClientSettings settings) {
        List<Grant> grants = application.policy().grants();
        return of(application, grants, GrantedTokens.read(node, grants), settings);
    }

    /** Shows only these grants. */
    static ApplicationEntry of(
            RegisteredApplication application,
            List<Grant> grants,
            GrantedTokens tokens,
            @Nullable ClientSettings settings) {
        Rates rates = application.policy().rates();
        ResourceLimits limits = application.limits();
        long changedMillis = application.changed().atMillis();
        return new ApplicationEntry(
                application.name(),
                application.description(),
                application.profile().text(),
                application.revoked() ? "revoked" : "active",
                application.isImported(),
                application.isWildcard(),
                rules(application.credentials()),
                generated(SecretKind.API_TOKEN, application),
                generated(SecretKind.ACCESS_KEY, application),
                rules(application.blocked()),
                grants.stream()
                        .map(it -> new Rule(it.text(), tokens.describe(it)))
                        .toList(),
                new Limits(
                        rates.signaturesPerSecond(),
                        rates.operationsPerSecond(),
                        limits.connections(),
                        limits.sessions(),
                        limits.requestMegabytes()),
                application.changed().name(),
                changedMillis == 0 ? null : Instant.ofEpochMilli(changedMillis).toString(),
                settings);
    }

    private static List<GeneratedEntry> generated(SecretKind kind, RegisteredApplication application) {
        long nowMillis = System.currentTimeMillis();
        String ifValid = application.needsNew(kind, nowMillis) ? "expiring" : "valid";
        return application.generated(kind).stream()
                .map(it -> new GeneratedEntry(
                        it.id(),
                        it.isExpired(nowMillis) ? "expired" : ifValid,
                        Instant.ofEpochMilli(it.expiresMillis()).toString()))
                .toList();
    }

    private static List<Rule> rules(List<Credential> credentials) {
        return credentials.stream()
                .map(it -> new Rule(it.text(), it.describe()))
                .toList();
    }
}
