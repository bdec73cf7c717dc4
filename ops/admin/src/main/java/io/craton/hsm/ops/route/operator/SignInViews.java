package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.operator.SecondFactor;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.api.operator.SignInView.MissingPermission;
import io.craton.hsm.ops.api.operator.SignInView.OperatorView;
import io.craton.hsm.ops.api.operator.SignInView.State;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the result of a sign-in to the records of the API. */
final class SignInViews {
    private SignInViews() {}

    static OperatorView operator(Operator operator, @Nullable String cluster) {
        return new OperatorView(
                cluster,
                operator.id().provider(),
                operator.id().name(),
                SettingsRoutes.labels(operator.held()),
                Stream.of(Permission.values())
                        .filter(it -> operator.held().tokensWith(it).isEmpty())
                        .map(it -> new MissingPermission(it.name(), PermissionTable.rolesWith(it)))
                        .toList(),
                SecondFactor.valueOf(operator.secondFactor().name()));
    }

    /** Closes the token in {@code result}; this response is the only place where it appears. */
    static SignInView of(SignIn result) {
        return switch (result) {
            case SignIn.Accepted(Operator operator, SessionToken token) -> {
                try (token) {
                    yield new SignInView(State.SIGNED_IN, token.text(), null, operator(operator, null));
                }
            }
            case SignIn.SecondFactorNeeded(SessionToken pending) -> nextStep(State.CODE_NEEDED, pending);
            case SignIn.EnrolmentNeeded(SessionToken pending) -> nextStep(State.ENROLMENT_NEEDED, pending);
            case SignIn.Refused(SignInRefusal refusal) ->
                switch (refusal.reason()) {
                    case PENDING -> new SignInView(State.WAITING, null, null, null);
                    case ASKED_TOO_OFTEN -> new SignInView(State.SLOW_DOWN, null, null, null);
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

    private static SignInView nextStep(State state, SessionToken pending) {
        try (pending) {
            return new SignInView(state, null, pending.text(), null);
        }
    }

    /** For a request without a usable certificate or pending token. */
    static Refusal refused() {
        return new Refusal(ProblemKind.NOT_SIGNED_IN, SignInRefusal.MESSAGE);
    }
}
