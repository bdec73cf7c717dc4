package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordingTest {
    @Test
    void anOperatorCannotPassForAnother() {
        assertThat(Wording.operator("ldap:carol")).isEqualTo("carol (ldap)");
        assertThat(Wording.operator("certificate:carol (ldap)")).isEqualTo("\"carol (ldap)\" (certificate)");
        assertThat(Wording.operator("certificate:carol \uff08ldap\uff09")).endsWith("\" (certificate)");
        assertThat(Wording.operator("certificate:carol ")).isEqualTo("\"carol \" (certificate)");
        assertThat(Wording.operator("ldap:anne, bob")).isEqualTo("\"anne, bob\" (ldap)");
    }

    @Test
    void namesATokenByItsLabelIfThatIsKnown() {
        assertThat(Wording.token("payments", 1)).isEqualTo("token \"payments\"");
        assertThat(Wording.token("", 1)).isEqualTo("the token in slot 1");
    }

    @Test
    void saysWhyAKeyHasOnlyAHandle() {
        assertThat(Wording.key("web", "0a", "54", false)).isEqualTo("\"web\"");
        assertThat(Wording.key("", "0a", "54", false)).isEqualTo("with ID 0a");
        assertThat(Wording.key("", "", "54", false)).isEqualTo("with handle 54 (no name)");
        assertThat(Wording.key("", "", "54", true)).isEqualTo("with handle 54 (log in to see its name)");
    }

    @Test
    void aNameCannotEndItsQuotationOrHideText() {
        assertThat(Wording.quote("a\\\" b\n" + (char) 0x202e)).isEqualTo("\"a\\\\\\\" b\\u000a\\u202e\"");
    }

    @Test
    void namesTheProviderOfAnOperatorUnlessItIsACertificate() {
        assertThat(Wording.operator("certificate:maria")).isEqualTo("maria");
        assertThat(Wording.operator("ldap:certificate:maria")).isEqualTo("\"certificate:maria\" (ldap)");
        assertThat(Wording.operator("billing")).isEqualTo("billing");
    }
}
