package io.craton.hsm.auth;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times of a signed JWT (RFC 7519, sections 4.1.4 to 4.1.6). They are read from the payload, because the JOSE library
 * converts seconds to milliseconds without checking for an overflow.
 */
public record JwtTimes(Optional<Instant> expires, Optional<Instant> notBefore, Optional<Instant> issued) {
    /** The end of the year 9999. */
    static final long MAX_SECONDS = 253_402_300_799L;

    /** Returns empty if the JWT is not signed, or if it has a time that is not a number from 1970 to 9999. */
    public static Optional<JwtTimes> of(JWT jwt) {
        Map<String, Object> claims =
                jwt instanceof SignedJWT signed ? signed.getPayload().toJSONObject() : null;
        if (claims == null
                || !Stream.of("exp", "nbf", "iat").map(claims::get).allMatch(it -> it == null || isTime(it))) {
            return Optional.empty();
        }
        return Optional.of(new JwtTimes(time(claims, "exp"), time(claims, "nbf"), time(claims, "iat")));
    }

    private static boolean isTime(Object claim) {
        return claim instanceof Number seconds && seconds.doubleValue() >= 0 && seconds.doubleValue() <= MAX_SECONDS;
    }

    private static Optional<Instant> time(Map<String, Object> claims, String name) {
        return Optional.ofNullable((Number) claims.get(name)).map(it -> Instant.ofEpochSecond(it.longValue()));
    }

    /** @param skew the allowed difference between the issuer's clock and ours */
    public boolean hasExpired(Instant now, Duration skew) {
        return expires.filter(it -> !now.minus(skew).isBefore(it)).isPresent();
    }

    public boolean isNotValidYet(Instant now, Duration skew) {
        return notBefore.filter(now.plus(skew)::isBefore).isPresent();
    }

    public boolean isIssuedLater(Instant now, Duration skew) {
        return issued.filter(now.plus(skew)::isBefore).isPresent();
    }
}
