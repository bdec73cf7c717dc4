package io.craton.hsm.ops.route.application;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ApplicationEntry.GeneratedEntry;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKeys;
import io.craton.hsm.ops.api.application.ApplicationEntry.Limits;
import io.craton.hsm.ops.api.application.ApplicationEntry.Rule;
import io.craton.hsm.ops.api.application.ApplicationEntry.Validity;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts registered applications to the records of the API. */
final class ApplicationEntries {
    private ApplicationEntries() {}

    static ApplicationEntry of(
            RegisteredApplication application,
            NodeAccess node,
            @Nullable ClientSettings settings,
            @Nullable GrantedKeys keys) {
        List<Grant> grants = application.policy().grants();
        return of(application, grants, GrantedTokens.read(node, grants), settings, keys);
    }

    /** Shows only these grants. */
    static ApplicationEntry of(
            RegisteredApplication application,
            List<Grant> grants,
            GrantedTokens tokens,
            @Nullable ClientSettings settings,
            @Nullable GrantedKeys keys) {
        Rates rates = application.policy().rates();
        ResourceLimits limits = application.limits();
        return new ApplicationEntry(
                application.name(),
                application.description(),
                application.profile().text(),
                application.revoked() ? ApplicationEntry.State.REVOKED : ApplicationEntry.State.ACTIVE,
                ApplicationInterface.texts(application.interfaces()),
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
                application.renewals().allowed(),
                application.changed().name(),
                Instant.ofEpochMilli(application.changed().atMillis()),
                settings,
                keys);
    }

    private static List<GeneratedEntry> generated(SecretKind kind, RegisteredApplication application) {
        long nowMillis = TimeOfDay.CLOCK.millis();
        Validity ifValid = application.needsNew(kind, nowMillis) ? Validity.EXPIRING : Validity.VALID;
        return application.generated(kind).stream()
                .map(it -> new GeneratedEntry(
                        it.id(),
                        it.isExpired(nowMillis) ? Validity.EXPIRED : ifValid,
                        Instant.ofEpochMilli(it.expiresMillis())))
                .toList();
    }

    private static List<Rule> rules(List<Credential> credentials) {
        return credentials.stream()
                .map(it -> new Rule(it.text(), it.describe()))
                .toList();
    }
}
