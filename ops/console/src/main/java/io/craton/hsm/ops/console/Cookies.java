package io.craton.hsm.ops.console;

import io.craton.hsm.auth.SessionToken;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Optional;

/**
 * The console's cookies. Those that the node sets are {@code __Host-} cookies with {@code Secure} and {@code HttpOnly},
 * so they are limited to this host and hidden from scripts.
 */
enum Cookies {
    /** The sign-in token. Lasts until the browser is closed. */
    SESSION("__Host-craton-console", "Strict", Optional.empty()),

    /** The secret behind the CSRF token of the sign-in forms. */
    FORM("__Host-craton-form", "Strict", Optional.empty()),

    /** The token of a sign-in that is waiting for its one-time code. */
    PENDING("__Host-craton-sign-in", "Strict", Optional.of(Duration.ofMinutes(5))),

    /** The state of an OpenID sign-in. It is {@code Lax} because the browser returns from the provider's site. */
    PROVIDER("__Host-craton-oidc", "Lax", Optional.of(Duration.ofMinutes(10))),
    /** The operator's time zone. The console's script sets it; the node only reads it. */
    ZONE("__Host-craton-zone", "Strict", Optional.empty());

    private final String cookie;
    private final String sameSite;
    private final Optional<Duration> age;

    Cookies(String cookie, String sameSite, Optional<Duration> age) {
        this.cookie = cookie;
        this.sameSite = sameSite;
        this.age = age;
    }

    Optional<String> text(Context context) {
        return Optional.ofNullable(context.cookie(cookie));
    }

    /** Parses the cookie as a token, which the caller must close. */
    Optional<SessionToken> token(Context context) {
        return text(context).flatMap(SessionToken::parse);
    }

    void set(Context context, String value) {
        add(context, value, age.map(it -> "; Max-Age=" + it.toSeconds()).orElse(""));
    }

    /** Tells the browser to delete the cookie. */
    void clear(Context context) {
        if (text(context).isPresent()) {
            add(context, "", "; Max-Age=0");
        }
    }

    private void add(Context context, String value, String maxAge) {
        context.res()
                .addHeader(
                        "Set-Cookie",
                        cookie + "=" + value + "; Path=/" + maxAge + "; Secure; HttpOnly; SameSite=" + sameSite);
    }
}
