package io.craton.hsm.ops.api.key;

import java.time.Instant;

/**
 * A certificate in a token.
 *
 * @param serial hexadecimal
 * @param matchesKey whether it certifies the key that it is shown with
 */
public record CertificateEntry(
        String object,
        String label,
        String subject,
        String issuer,
        String serial,
        Instant notBefore,
        Instant notAfter,
        boolean matchesKey,
        String pem) {}
