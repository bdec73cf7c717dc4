package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Changes several settings of a key together, or none. An absent field leaves its setting as it is.
 *
 * @param limits all usage limits of the key, for example {@code sign=1000,sign=10/day}; empty for none
 * @param noRotation removes the rotation schedule
 */
public record KeySettings(
        @Nullable TagChange tags,
        @Nullable String limits,
        Rotations.@Nullable Schedule rotation,
        @Nullable Boolean noRotation)
        implements AuditedRequest {}
