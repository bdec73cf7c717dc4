package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Asks approvers to let an application use a key for a while.
 *
 * @param operations {@code sign}, {@code verify}, {@code encrypt} or {@code decrypt}, separated by commas; by default
 *     {@code sign}
 * @param uses the most calls that the right allows; by default 1, or the number of digests
 * @param period how long the right lasts after the last approval, such as {@code 30m}; by default {@code 1h}
 * @param digests the SHA-256 of each message that may be signed, in hexadecimal and separated by commas; by default
 *     any data may be signed
 * @param mechanism the only mechanism that the right allows, such as {@code AES_CBC_PAD}; without one, only authenticated
 *     modes may encrypt and decrypt
 * @param reason for the approvers
 */
public record TemporaryAccess(
        String application,
        @Nullable String operations,
        @Nullable Integer uses,
        @Nullable String period,
        @Nullable String digests,
        @Nullable String mechanism,
        String reason)
        implements AuditedRequest {}
