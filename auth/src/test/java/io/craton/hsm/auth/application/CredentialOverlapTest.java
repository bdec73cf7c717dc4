package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.JwtIssuer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialOverlapTest {
    private static final List<JwtIssuer> ISSUERS = List.of(
            new JwtIssuer("ci", "https://ci.example", "hsm", "", "", ""),
            new JwtIssuer("alias", "https://ci.example", "vault", "", "", ""),
            new JwtIssuer("other", "https://other.example", "hsm", "", "", ""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cn:web              | cn:web                | true
        cn:web              | cn:shop               | false
        cn:web              | subject:CN=web,O=shop | true
        cn:web              | subject:CN=shop       | false
        user:www            | group:web             | true
        user:www            | cn:www                | false
        jwt:ci,sub=repo:a/* | jwt:ci,sub=repo:a/b   | true
        jwt:ci,sub=repo:a/* | jwt:ci,sub=repo:b/*   | false
        jwt:ci,sub=a        | jwt:ci,branch=main    | true
        jwt:ci,sub=a        | jwt:other,sub=a       | false
        jwt:ci,sub=a        | jwt:alias,sub=a       | true
        jwt:ci,groups=a     | jwt:ci,groups=b       | true
        """)
    void knowsWhetherOneClientCanMatchBoth(String one, String other, boolean expected) {
        assertThat(CredentialOverlap.isPossible(Credential.parse(one), Credential.parse(other), ISSUERS))
                .isEqualTo(expected);
        assertThat(CredentialOverlap.isPossible(Credential.parse(other), Credential.parse(one), ISSUERS))
                .isEqualTo(expected);
    }
}
