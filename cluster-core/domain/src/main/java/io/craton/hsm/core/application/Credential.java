package io.craton.hsm.core.application;

import io.craton.hsm.core.Octets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** How a process proves that it belongs to an application. Its {@linkplain #text text} is persisted. */
public sealed interface Credential {
    int MAX_CHARS = 512;

    /** A client certificate with this common name. */
    record CommonName(String name) implements Credential {}

    /** @param subject the whole subject of a client certificate, as {@link X500Principal#getName()} formats it */
    record Subject(String subject) implements Credential {}

    /** A self-signed client certificate, which needs no CA, by its SHA-256 digest in lower-case hexadecimal. */
    record Enrolled(String fingerprint) implements Credential {}

    /** @param user the name or numeric ID of a user on a node's machine */
    record UnixUser(String user) implements Credential {}

    /** The members of a group on a node's machine. */
    record UnixGroup(String group) implements Credential {}

    /**
     * A secret that the cluster has generated. Its {@linkplain #text text} has only the ID.
     *
     * @param verifier the stored form of the secret; empty in a mere reference, as {@link #parse} returns it
     * @param lifetimeMillis for how long an operator has created it, and each renewal; 0 until it is registered
     * @param replaced the secret before the latest renewal
     */
    record Generated(
            SecretKind kind,
            String id,
            Octets verifier,
            long expiresMillis,
            long lifetimeMillis,
            @Nullable Replaced replaced)
            implements Credential {

        /** For each application and kind: the one in use, and its successor. */
        public static final int MAX_VALID = 2;

        private static final Duration SHORTEST_WARNING = Duration.ofDays(14);

        private static final Duration LONGEST_WARNING = Duration.ofDays(90);

        /**
         * An earlier secret, which stays valid until its own expiry.
         *
         * @param salt derives the present secret from it, so that all its holders get the same one
         */
        public record Replaced(Octets verifier, long expiresMillis, Octets salt) {}

        public Generated(SecretKind kind, String id, Octets verifier, long expiresMillis) {
            this(kind, id, verifier, expiresMillis, 0, null);
        }

        /** The present secret, and then the replaced one as a credential of its own. */
        public List<Generated> secrets() {
            return replaced == null
                    ? List.of(this)
                    : List.of(this, new Generated(kind, id, replaced.verifier(), replaced.expiresMillis()));
        }

        public boolean isDue(long nowMillis) {
            return !isExpired(nowMillis) && Renewals.isDue(expiresMillis, lifetimeMillis, nowMillis);
        }

        /** Whether operators should be told, because it has not been renewed. */
        public boolean expiresSoon(long nowMillis) {
            return isExpired(nowMillis
                    + Math.clamp(lifetimeMillis / 3, SHORTEST_WARNING.toMillis(), LONGEST_WARNING.toMillis()));
        }

        Generated registeredAt(long nowMillis) {
            return new Generated(kind, id, verifier, expiresMillis, Math.max(0, expiresMillis - nowMillis), null);
        }

        Generated renewed(Octets successor, Octets salt, long nowMillis) {
            return new Generated(
                    kind,
                    id,
                    successor,
                    nowMillis + lifetimeMillis,
                    lifetimeMillis,
                    new Replaced(verifier, expiresMillis, salt));
        }

        Generated withVerifiers(Function<Generated, Octets> stored) {
            return new Generated(
                    kind,
                    id,
                    stored.apply(this),
                    expiresMillis,
                    lifetimeMillis,
                    replaced == null
                            ? null
                            : new Replaced(
                                    stored.apply(secrets().getLast()), replaced.expiresMillis(), replaced.salt()));
        }

        public Generated {
            kind.requireId(id);
        }

        public boolean isExpired(long nowMillis) {
            return nowMillis >= expiresMillis;
        }
    }

    /**
     * The JWTs of a {@link JwtIssuer} that have all these claims.
     *
     * @param claims sorted by name; a value may end in {@code *} for a prefix
     */
    record Jwt(String issuer, Map<String, String> claims) implements Credential {
        public Jwt {
            claims = Collections.unmodifiableMap(new TreeMap<>(claims));
        }

        private static Jwt decode(String text) {
            List<String> parts = List.of(text.split(",", -1));
            Map<String, String> claims = new TreeMap<>();
            for (String claim : parts.subList(1, parts.size())) {
                String[] pair = claim.split("=", 2);
                if (!claim.matches("[^\\s=]+=[^*]+\\*?") || claims.put(pair[0], pair[1]) != null) {
                    throw new IllegalArgumentException(
                            "name each claim once, as NAME=VALUE; a * can only follow a prefix, at the end of a value");
                }
            }
            if (claims.keySet().stream().allMatch(Set.of("iss", "aud")::contains)) {
                throw new IllegalArgumentException(
                        "a JWT credential needs a claim besides iss and aud, as in jwt:ISSUER,sub=VALUE");
            }
            return new Jwt(parts.getFirst(), claims);
        }

        private String join(String separator) {
            return claims.entrySet().stream()
                    .map(claim -> claim.getKey() + "=" + claim.getValue())
                    .collect(Collectors.joining(separator));
        }
    }

    /** @throws IllegalArgumentException with a message for the operator */
    static Credential parse(String text) {
        Credential credential = decode(text);
        if (text.chars().anyMatch(Character::isISOControl) || credential.text().length() > MAX_CHARS) {
            throw new IllegalArgumentException(
                    "a credential has at most " + MAX_CHARS + " characters and no control characters");
        }
        if (text.substring(text.indexOf(':') + 1).isBlank() || (text.endsWith(":*") && !(credential instanceof Jwt))) {
            throw new IllegalArgumentException("a credential needs a name, and * is no wildcard");
        }
        if (credential instanceof Enrolled(String fingerprint) && !fingerprint.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("a certificate is named by its SHA-256 digest, in 64 lower-case digits");
        }
        return credential instanceof Subject(String subject) ? new Subject(normalised(subject)) : credential;
    }

    /** Reads a {@link #text} without checking its value. */
    static Credential decode(String text) {
        String value = text.substring(text.indexOf(':') + 1);
        return switch (text.substring(0, text.indexOf(':') + 1)) {
            case "cn:" -> new CommonName(value);
            case "subject:" -> new Subject(value);
            case "certificate:" -> new Enrolled(value);
            case "user:" -> new UnixUser(value);
            case "group:" -> new UnixGroup(value);
            case "token:" -> new Generated(SecretKind.API_TOKEN, value, Octets.EMPTY, 0);
            case "access-key:" -> new Generated(SecretKind.ACCESS_KEY, value, Octets.EMPTY, 0);
            case "jwt:" -> Jwt.decode(value);
            default ->
                throw new IllegalArgumentException("a credential is cn:NAME, subject:SUBJECT, user:NAME, group:NAME,"
                        + " certificate:SHA256, jwt:ISSUER,CLAIM=VALUE, token:ID or access-key:ID");
        };
    }

    private static String normalised(String subject) {
        try {
            return new X500Principal(subject).getName();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a subject must be written like CN=web,O=Example (RFC 2253)", e);
        }
    }

    /** The form that {@link #parse} reads, such as {@code cn:web}. */
    default String text() {
        return switch (this) {
            case CommonName(String name) -> "cn:" + name;
            case Subject(String subject) -> "subject:" + subject;
            case Enrolled(String fingerprint) -> "certificate:" + fingerprint;
            case UnixUser(String user) -> "user:" + user;
            case UnixGroup(String group) -> "group:" + group;
            case Generated it -> it.kind().prefix() + it.id();
            case Jwt jwt -> "jwt:" + jwt.issuer() + "," + jwt.join(",");
        };
    }

    /** For example {@code Unix user www-data}. */
    default String describe() {
        return switch (this) {
            case CommonName(String name) -> "certificate with common name " + name;
            case Subject(String subject) -> "certificate with subject " + subject;
            case Enrolled(String fingerprint) -> "self-signed certificate with SHA-256 " + fingerprint;
            case UnixUser(String user) -> "Unix user " + user;
            case UnixGroup(String group) -> "Unix group " + group;
            case Generated it -> it.kind().noun() + " " + it.id();
            case Jwt jwt -> "JWT from " + jwt.issuer() + " with " + jwt.join(" and ");
        };
    }

    default boolean isCertificate() {
        return this instanceof CommonName || this instanceof Subject || this instanceof Enrolled;
    }
}
