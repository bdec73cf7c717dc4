package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the applications whose last API token or last access key expires soon or has expired. */
final class CredentialCheck {
    /** So that they cannot displace other alerts. Those that expire next come first, and the expired ones last. */
    static final int MAX_APPLICATIONS = 16;

    /** @param last the last credential of each kind that needs a successor, the most urgent first */
    private record Due(String application, List<Credential.Generated> last) {}

    private CredentialCheck() {}

    static List<Finding> of(List<RegisteredApplication> applications, Instant now) {
        long nowMillis = now.toEpochMilli();
        Comparator<Credential.Generated> expiry = Comparator.comparingLong(Credential.Generated::expiresMillis);
        Comparator<Credential.Generated> urgency = Comparator.comparing(
                        (Credential.Generated it) -> it.isExpired(nowMillis))
                .thenComparing(expiry);
        return applications.stream()
                .map(it -> new Due(
                        it.name(),
                        Stream.of(SecretKind.values())
                                .filter(kind -> it.needsNew(kind, nowMillis))
                                .map(kind -> Collections.max(it.generated(kind), expiry))
                                .sorted(urgency)
                                .toList()))
                .filter(due -> !due.last().isEmpty())
                .sorted(Comparator.comparing(due -> due.last().getFirst(), urgency))
                .limit(MAX_APPLICATIONS)
                .map(due -> Finding.shared(
                        AlertKind.CREDENTIAL_EXPIRING,
                        due.application(),
                        due.last().stream().map(it -> sentence(it, nowMillis)).collect(Collectors.joining(" "))))
                .toList();
    }

    private static String sentence(Credential.Generated last, long nowMillis) {
        return "Its last " + last.kind().noun() + ", " + last.id()
                + (last.isExpired(nowMillis) ? ", expired at " : ", expires at ")
                + Instant.ofEpochMilli(last.expiresMillis()) + ".";
    }
}
