package io.craton.hsm.core.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import java.util.Random;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            O=ab            | 060355040a0c026162
            O=ä             | 060355040a0c02c3a4
            o = \\C3\\A4    | 060355040a0c02c3a4
            O=a\\,          | 060355040a0c02612c
            C=DE            | 060355040613024445
            SN=a            | 06035504040c0161
            GN=a            | 060355042a0c0161
            postalCode=1    | 06035504110c0131
            serialNumber=1  | 0603550405130131
            emailAddress=a  | 06092a864886f70d010901160161
            OID.1.2.3=a     | 06022a030c0161
            CN=#130161      | 0603550403130161
            """)
    void encodesEachAttributeInItsStringType(String text, String hex) throws InvalidNameException {
        assertThat(Octets.wrap(SubjectName.parse(text).getEncoded()).toHex()).endsWith(hex);
    }

    @Test
    void keepsTheOrderOfAttributesAndTheirSets() throws InvalidNameException {
        String text = "CN=a+UID=b+CN=c, OU=\"x, y\", O=Example; C=DE";

        assertThat(SubjectName.parse(text)).isEqualTo(new X500Principal(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            emailAddress=bäcker@example.org | emailAddress in the subject must be ASCII
            DC=ä                            | DC in the subject must be ASCII
            serialNumber=a_b                | serialNumber in the subject
            C=Germany                       | two letters
            O=B\\EF\\BF\\BDcker             | valid Unicode
            O=B\\E4cker                     | valid Unicode
            CN=a\\00b                       | control characters
            CN=                             | CN in the subject
            colour=red                      | unknown attribute "colour"
            1.99.3=a                        | unknown attribute
            CN=#13                          | distinguished name
            CN=#1301610500                  | distinguished name
            /CN=a                           | distinguished name
            ''                              | distinguished name
            """)
    void refusesWhatItCannotEncode(String text, String message) {
        assertThatThrownBy(() -> SubjectName.parse(text))
                .isInstanceOf(InvalidNameException.class)
                .hasMessageContaining(message);
    }

    @Test
    void refusesRandomTextWithoutAnInternalError() {
        String[] pieces = {"CN=", "2.5.4.3=", "a", "\\", "\"", "#", "+", ",", " ", "=", "0c", "01", "30", "\ud800"};
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder("O=");
            random.ints(i % 8, 0, pieces.length).forEach(piece -> text.append(pieces[piece]));
            try {
                assertThat(SubjectName.parse(text.toString()).toString()).isNotNull();
            } catch (InvalidNameException e) {
                assertThat(e).message().endsWith(".");
            }
        }
    }

    @Test
    void endsAUriOnlyAtWhiteSpace() throws InvalidNameException {
        assertThat(AlternativeNames.split("a.example,b.example,ldap://x/cn=a,dc=b, urn:x:1,2\n::1"))
                .containsExactly("a.example", "b.example", "ldap://x/cn=a,dc=b", "urn:x:1,2", "::1");
        assertThat(AlternativeNames.extensions(AlternativeNames.split("urn:x:1,2")))
                .singleElement()
                .satisfies(it -> assertThat(it.toHex()).endsWith("860975726e3a783a312c32"));
    }
}
