package io.craton.hsm.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.ResultCode;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccountStatusTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        49 | AcceptSecurityContext error, data 52e, v1db1 | WRONG_CREDENTIALS
        49 | AcceptSecurityContext error, data 775, v1db1 | WRONG_CREDENTIALS
        49 | AcceptSecurityContext error, data 773, v1db1 | PASSWORD_EXPIRED
        53 | Account inactivated                          | ACCOUNT_UNUSABLE
        19 | Exceed password retry limit                  | ACCOUNT_UNUSABLE
        """)
    void noAnswerToABindCountsAsAnOutage(int code, String message, Reason reason) throws Exception {
        BindResult result = new BindResult(1, ResultCode.valueOf(code), message, null, null, null);

        assertThat(AccountStatus.ofBind(result).map(SignInRefusal::reason)).contains(reason);
    }
}
