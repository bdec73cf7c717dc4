package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.Credential;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JWT whose signature, audience and times are valid.
 *
 * @param issuers the names of the issuers that accept it
 */
record VerifiedJwt(List<String> issuers, Map<String, Object> claims, Instant expires) {
    String subject() {
        return String.valueOf(claims.get("sub"));
    }

    boolean matches(Credential.Jwt rule) {
        return rule.claims().entrySet().stream().allMatch(claim -> matches(find(claim.getKey()), claim.getValue()));
    }

    /** A name that starts with a slash is a JSON pointer (RFC 6901) through objects. */
    private @Nullable Object find(String name) {
        if (!name.startsWith("/")) {
            return claims.get(name);
        }
        Object value = claims;
        for (String step : name.substring(1).split("/", -1)) {
            value = value instanceof Map<?, ?> object
                    ? object.get(step.replace("~1", "/").replace("~0", "~"))
                    : null;
        }
        return value;
    }

    private static boolean matches(@Nullable Object value, String wanted) {
        if (value instanceof List<?> values) {
            return values.stream().anyMatch(it -> !(it instanceof List) && matches(it, wanted));
        }
        if (!(value instanceof String || value instanceof Long || value instanceof Boolean)) {
            return false;
        }
        return wanted.endsWith("*")
                ? value.toString().startsWith(wanted.substring(0, wanted.length() - 1))
                : value.toString().equals(wanted);
    }
}
