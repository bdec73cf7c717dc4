package io.craton.hsm.ops.route.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.operator.SignInView;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SignInViewTest {
    @ParameterizedTest
    @EnumSource(names = {"WRONG_CREDENTIALS", "UNKNOWN_NAME", "MALFORMED", "ACCOUNT_UNUSABLE", "REFERRAL"})
    void doesNotRevealWhetherANameExists(Reason reason) {
        assertThat(refusal(reason).getMessage()).isEqualTo(SignInRefusal.MESSAGE);
        assertThat(refusal(reason).kind()).isEqualTo(ProblemKind.NOT_SIGNED_IN);
    }

    /** The command line cannot read the message of status 401. */
    @ParameterizedTest
    @CsvSource({
        "PROVIDER_UNAVAILABLE, 503, cannot use the directory",
        "LOCKED_OUT, 429, too many attempts",
        "NO_ROLE, 403, no role",
        "WRONG_CODE, 403, code is wrong",
        "PASSWORD_EXPIRED, 403, new password",
        "GROUPS_UNREADABLE, 403, groups cannot be read",
        "NOT_PENDING, 403, Start again",
        "UNKNOWN_PROVIDER, 404, no such provider"
    })
    void namesOtherProblemsWithoutTheirDetails(Reason reason, int status, String words) {
        assertThat(refusal(reason)).hasMessageContaining(words).hasMessageNotContaining("for the log");
        assertThat(refusal(reason).kind().httpStatus()).isEqualTo(status);
    }

    private static Refusal refusal(Reason reason) {
        return catchThrowableOfType(Refusal.class, () -> SignInViews.of(SignIn.refused(reason, "for the log")));
    }

    @Test
    void namesTheRolesForEachMissingPermission() {
        Operator officer = new Operator(
                new OperatorId("ldap", "anne"), Set.of(Role.SECURITY_OFFICER), Operator.SecondFactorUse.SHOWN);

        assertThat(SignInViews.operator(officer, null).missingPermissions())
                .contains(new SignInView.MissingPermission("EXPIRE_BACKUPS", "cluster-admin"))
                .noneMatch(it -> it.permission().equals("MANAGE_TOKENS"));
    }
}
