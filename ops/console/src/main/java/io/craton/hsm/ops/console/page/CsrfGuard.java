package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.http.BrowserOrigin;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Reads forms and protects them against cross-site request forgery. */
public final class CsrfGuard {
    /** The name of the hidden field that carries the CSRF token. */
    static final String TOKEN = "form-token";

    /** The largest form is the one for importing a key and its certificates as PEM. */
    static final int MAX_BYTES = 48 * 1024;

    private CsrfGuard() {}

    /** Reads the request's form, which the caller must close. Returns empty if it is too large or malformed. */
    public static Optional<Form> read(Context context) throws IOException {
        byte[] body;
        try (InputStream in = context.bodyInputStream()) {
            body = in.readNBytes(MAX_BYTES + 1);
        }
        try {
            return body.length <= MAX_BYTES ? Form.read(body) : Optional.empty();
        } finally {
            Arrays.fill(body, (byte) 0);
        }
    }

    /** Derives the CSRF token from the cookie value {@code secret}. Only pages of this console can know it. */
    public static String tokenOf(String secret) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            byte[] token = mac.doFinal(TOKEN.getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }

    /** Whether the form carries {@code token} and the request comes from the console's own origin. */
    public static boolean accepts(Context context, Form form, String token) {
        return BrowserOrigin.isOwn(context.req())
                && MessageDigest.isEqual(
                        form.text(TOKEN).getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }
}
