package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.KeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Generates a key or key pair. Each type takes at most one of {@code bits}, {@code curve} and {@code parameters}.
 *
 * @param type the name of a {@link KeySpec.Family}, such as {@code ml-dsa}, or that name with its size, such as {@code
 *     ml-dsa-87} or {@code rsa-2048}
 * @param label the name of the key, which no other key of the token may have
 * @param id hexadecimal; default: random
 * @param usage {@code sign}, {@code encrypt}, {@code wrap}, {@code derive} or {@code encapsulate}, or several with
 *     commas; by default {@code encrypt} for AES and ChaCha20, and else the first that the type has
 * @param extractable whether the key may be wrapped and transferred; default false
 * @param validFrom the first day of use in UTC, as YYYY-MM-DD
 * @param validUntil the last day of use
 * @param tags for example {@code env=prod,team=shop}
 * @param bound whether the key allows only the mechanisms of its usage; by default, if its only usage is {@code encrypt}
 * @param limits the usage limits that it has from the start, for example {@code sign=1000,sign=10/day}
 * @param rotation the schedule that it has from the start; the request then needs the approvals of a schedule
 */
public record GenerateRequest(
        String type,
        String label,
        @Nullable String id,
        @Nullable Integer bits,
        @Nullable String curve,
        @Nullable String usage,
        @Nullable String parameters,
        @Nullable Boolean extractable,
        @Nullable String validFrom,
        @Nullable String validUntil,
        @Nullable String tags,
        @Nullable Boolean bound,
        @Nullable String limits,
        Rotations.@Nullable Schedule rotation) {}
