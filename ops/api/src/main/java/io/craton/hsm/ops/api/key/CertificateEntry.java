package io.craton.hsm.ops.api.key;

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
        String notBefore,
        String notAfter,
        boolean matchesKey,
        String pem) {}
