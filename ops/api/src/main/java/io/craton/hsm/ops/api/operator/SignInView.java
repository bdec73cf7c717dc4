package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.ApiEnum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a sign-in step.
 *
 * @param pending continues a sign-in that needs a one-time code
 * @param token to be sent as {@code Authorization: Bearer TOKEN}
 */
public record SignInView(
        State state, @Nullable String token, @Nullable String pending, SignInView.@Nullable OperatorView operator) {
    /** @param roles that have it, such as "operator or cluster-admin" */
    public record MissingPermission(String permission, String roles) {}

    /**
     * @param cluster its name; only in the response of {@code sign-in.show}
     */
    public record OperatorView(
            @Nullable String cluster,
            String provider,
            String name,
            List<String> roles,
            List<MissingPermission> missingPermissions,
            SecondFactor secondFactor) {}

    public enum State implements ApiEnum {
        SIGNED_IN,
        CODE_NEEDED,
        /** The operator needs a second factor, and has none yet. */
        ENROLMENT_NEEDED,
        /** The user has not confirmed the sign-in on the other device yet. */
        WAITING,
        /** As {@code waiting}, but the client polls too often. */
        SLOW_DOWN
    }
}
