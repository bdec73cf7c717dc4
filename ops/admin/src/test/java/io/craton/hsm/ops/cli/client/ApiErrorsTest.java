package io.craton.hsm.ops.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.route.Refusals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The command line maps every problem that the API can return to an exit code. */
class ApiErrorsTest {

    /** The switch is exhaustive, so a new kind must be handled here. */
    @ParameterizedTest
    @EnumSource(ProblemKind.class)
    void everyKindOfRefusalHasItsExitCode(ProblemKind kind) throws Exception {
        int expected = switch (kind) {
            case MALFORMED_REQUEST, METHOD_NOT_ALLOWED, TOO_LARGE, WRONG_CONTENT_TYPE -> ExitCode.USAGE;
            case NOT_SIGNED_IN, CODE_NEEDED, CROSS_ORIGIN, NOT_ALLOWED, WRONG_PIN, WRONG_SECRET, PIN_LOCKED ->
                ExitCode.DENIED;
            case UNAVAILABLE, OUTCOME_UNKNOWN, STORAGE_FAILED, SEALED -> ExitCode.UNAVAILABLE;
            case NOT_FOUND,
                    CONFLICT,
                    AMBIGUOUS_NAME,
                    KEY_DISABLED,
                    KEY_DELETED,
                    NAME_TAKEN,
                    KEY_REUSED,
                    REFUSED,
                    PASSWORD_NEEDED,
                    TOO_MANY_REQUESTS,
                    TOO_MANY_ATTEMPTS,
                    DEFECT,
                    FULL -> ExitCode.FAILED;
        };
        Problem problem = Problem.of(kind, "what is wrong.");

        CliException refused = ApiErrors.of(kind.httpStatus(), problem);

        assertThat(refused.exitCode()).isEqualTo(expected);
        assertThat(refused).hasMessageStartingWith("what is wrong.");
    }

    @Test
    void addsTheOptionThatFollowsFromTheReason() {
        Refusal lossOfAccess = Refusal.conflict("Access would end.").because(Problem.Cause.ACCESS_WOULD_END);

        assertThat(ApiErrors.of(409, Refusals.problem(lossOfAccess))).hasMessage("Access would end. Use --force.");
        assertThat(ApiErrors.of(409, Problem.of(ProblemKind.NAME_TAKEN, "Taken.")))
                .hasMessageContaining("craton-admin key rotate");
    }
}
