package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Finds the applications whose last API token expires soon or has expired. */
final class ApiTokenCheck {
    /** So that they cannot displace other alerts. Those that expire next come first, and the expired ones last. */
    static final int MAX_APPLICATIONS = 16;

    private record Last(String application, Credential.ApiToken token) {}

    private ApiTokenCheck() {}

    static List<Finding> of(List<RegisteredApplication> applications, Instant now) {
        long nowMillis = now.toEpochMilli();
        return applications.stream()
                .filter(it -> it.needsNewApiToken(nowMillis))
                .map(it -> new Last(
                        it.name(),
                        Collections.max(it.apiTokens(), Comparator.comparingLong(Credential.ApiToken::expiresMillis))))
                .sorted(Comparator.comparing((Last it) -> it.token().isExpired(nowMillis))
                        .thenComparingLong(it -> it.token().expiresMillis()))
                .limit(MAX_APPLICATIONS)
                .map(it -> Finding.shared(
                        AlertKind.API_TOKEN_EXPIRING,
                        it.application(),
                        "Its last API token, " + it.token().id()
                                + (it.token().isExpired(nowMillis) ? ", expired at " : ", expires at ")
                                + Instant.ofEpochMilli(it.token().expiresMillis()) + "."))
                .toList();
    }
}
