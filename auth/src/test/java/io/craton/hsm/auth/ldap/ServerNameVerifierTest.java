package io.craton.hsm.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.TestPki;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerNameVerifierTest {
    @ParameterizedTest
    @CsvSource({
        "*.example.com, ldap.example.com, true",
        "*.Example.COM, LDAP.example.com, true",
        "*.example.com, example.com, false",
        "*.example.com, .example.com, false",
        "*.example.com, a.b.example.com, false",
        "*.example.com, ldap.notexample.com, false",
        "l*.example.com, ldap.example.com, false",
        "ldap.*.com, ldap.example.com, false",
        "*.com, example.com, false",
        "*.com., example.com., false",
        "*, localhost, false"
    })
    void aWildcardStandsForExactlyTheFirstLabel(String name, String host, boolean covers) {
        assertThat(ServerNameVerifier.covers(name, host)).isEqualTo(covers);
    }

    @Test
    void acceptsAWildcardCertificateForANameButNeverForAnAddress(@TempDir Path directory) throws Exception {
        X509Certificate wildcard = new TestPki(directory, "ca").issue("/CN=directory", "wildcard");

        assertThat(ServerNameVerifier.names(wildcard, "ldap.example.com")).isTrue();
        assertThat(ServerNameVerifier.names(wildcard, "127.0.0.1")).isFalse();
    }
}
