package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.application.Credential;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialOverlapTest {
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
        """)
    void knowsWhetherOneClientCanMatchBoth(String one, String other, boolean expected) {
        assertThat(CredentialOverlap.isPossible(Credential.parse(one), Credential.parse(other)))
                .isEqualTo(expected);
        assertThat(CredentialOverlap.isPossible(Credential.parse(other), Credential.parse(one)))
                .isEqualTo(expected);
    }
}
