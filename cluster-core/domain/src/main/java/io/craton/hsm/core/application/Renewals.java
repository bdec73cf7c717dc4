package io.craton.hsm.core.application;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether an application may renew its own credentials, and for how long its certificates were renewed ({@code
 * docs/adr/0043}). Immutable.
 *
 * @param certificates until when each renewed {@linkplain Credential.Enrolled self-signed certificate} is accepted, in
 *     milliseconds since the epoch, by its fingerprint
 */
public record Renewals(boolean allowed, Map<String, Long> certificates) {

    public static final Renewals ALLOWED = new Renewals(true, Map.of());

    public Renewals {
        certificates = Collections.unmodifiableMap(new TreeMap<>(certificates));
    }

    /** A credential can be renewed in the second half of its life. This also bounds how often that happens. */
    static boolean isDue(long endMillis, long lifetimeMillis, long nowMillis) {
        return nowMillis <= endMillis && endMillis - nowMillis < lifetimeMillis / 2;
    }

    /** Until when a certificate is accepted that is itself valid until {@code notAfterMillis}. */
    public long endMillis(String fingerprint, long notAfterMillis) {
        return certificates.getOrDefault(fingerprint, notAfterMillis);
    }

    public boolean isDue(ApplicationCommand.RenewCertificate it, long nowMillis) {
        return allowed && isDue(endMillis(it.fingerprint(), it.notAfterMillis()), it.lifetimeMillis(), nowMillis);
    }

    Renewals with(String fingerprint, long endMillis) {
        Map<String, Long> next = new TreeMap<>(certificates);
        next.put(fingerprint, endMillis);
        return new Renewals(allowed, next);
    }

    /** Forgets removed certificates, so that one that is added again has only its own dates. */
    Renewals keptTo(List<Credential> credentials) {
        Map<String, Long> kept = new TreeMap<>(certificates);
        kept.keySet().removeIf(it -> !credentials.contains(new Credential.Enrolled(it)));
        return new Renewals(allowed, kept);
    }
}
