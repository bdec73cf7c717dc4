package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a sign-in step.
 *
 * @param state {@code signed-in}; {@code code-needed} or {@code enrolment-needed} if the sign-in continues with {@code
 *     pending}; {@code waiting} or {@code slow-down} until the user confirms it on another device
 * @param token to be sent as {@code Authorization: Bearer TOKEN}
 */
record SignInView(
        String state, @Nullable String token, @Nullable String pending, SignInView.@Nullable OperatorView operator) {
    /** @param roles that have it, such as "operator or cluster-admin" */
    record MissingPermission(String permission, String roles) {}

    /**
     * @param cluster its name; only in the response of {@code sign-in.show}
     * @param secondFactor {@code shown}, {@code not-required} or {@code exempt}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record OperatorView(
            @Nullable String cluster,
            String provider,
            String name,
            List<String> roles,
            List<MissingPermission> missingPermissions,
            String secondFactor) {
        static OperatorView of(Operator operator, @Nullable String cluster) {
            return new OperatorView(
                    cluster,
                    operator.id().provider(),
                    operator.id().name(),
                    SettingsRoutes.labels(operator.held()),
                    Stream.of(Permission.values())
                            .filter(it -> operator.held().tokensWith(it).isEmpty())
                            .map(it -> new MissingPermission(it.name(), PermissionTable.rolesWith(it)))
                            .toList(),
                    operator.secondFactor().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    /** Closes the token in {@code result}; this response is the only place where it appears. */
    static SignInView of(SignIn result) {
        return switch (result) {
            case SignIn.Accepted(Operator operator, SessionToken token) -> {
                try (token) {
                    yield new SignInView("signed-in", token.text(), null, OperatorView.of(operator, null));
                }
            }
            case SignIn.SecondFactorNeeded(SessionToken pending) -> nextStep("code-needed", pending);
            case SignIn.EnrolmentNeeded(SessionToken pending) -> nextStep("enrolment-needed", pending);
            case SignIn.Refused(SignInRefusal refusal) ->
                switch (refusal.reason()) {
                    case PENDING -> new SignInView("waiting", null, null, null);
                    case ASKED_TOO_OFTEN -> new SignInView("slow-down", null, null, null);
                    case WRONG_CREDENTIALS, UNKNOWN_NAME, MALFORMED, ACCOUNT_UNUSABLE, CERTIFICATE_REFUSED, REFERRAL ->
                        throw new Refusal(ProblemKind.NOT_SIGNED_IN, refusal.message());
                    // Not 401, whose message some HTTP clients discard. That of the command line is one of them.
                    case WRONG_CODE,
                            NOT_PENDING,
                            PASSWORD_EXPIRED,
                            GROUPS_UNREADABLE,
                            TOKEN_REFUSED,
                            NO_ROLE,
                            NO_SECOND_FACTOR -> throw new Refusal(ProblemKind.NOT_ALLOWED, refusal.message());
                    case UNKNOWN_PROVIDER -> throw new Refusal(ProblemKind.NOT_FOUND, refusal.message());
                    case LOCKED_OUT -> throw new Refusal(ProblemKind.TOO_MANY_ATTEMPTS, refusal.message());
                    case PROVIDER_UNAVAILABLE, NOT_RECORDED ->
                        throw new Refusal(ProblemKind.UNAVAILABLE, refusal.message());
                };
        };
    }

    private static SignInView nextStep(String state, SessionToken pending) {
        try (pending) {
            return new SignInView(state, null, pending.text(), null);
        }
    }

    /** For a request without a usable certificate or pending token. */
    static Refusal refused() {
        return new Refusal(ProblemKind.NOT_SIGNED_IN, SignInRefusal.MESSAGE);
    }
}
