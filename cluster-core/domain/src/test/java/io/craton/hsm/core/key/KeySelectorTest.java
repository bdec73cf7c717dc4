package io.craton.hsm.core.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySelectorTest {
    @ParameterizedTest
    @ValueSource(strings = {"web", "", "42", "id:01", "a/b", "..", "100%", "two\nlines", "Schlüssel"})
    void carriesAnyNameInOnePathSegment(String name) {
        String text = KeySelector.name(name).text();

        assertThat(text).doesNotContain("/", "%", "\n");
        assertThat(KeySelector.parse(text)).isEqualTo(KeySelector.name(name));
        assertThat(KeySelector.parse(KeySelector.secret(name).text())).isEqualTo(KeySelector.secret(name));
    }

    @Test
    void readsHandlesIdsAndPlainNames() {
        assertThat(KeySelector.parse("14")).isEqualTo(new KeySelector.WithHandle(new ObjectHandle(14)));
        assertThat(KeySelector.parse("id:C0ffee")).isEqualTo(new KeySelector.WithId(Octets.ofHex("c0ffee")));
        assertThat(KeySelector.parse("web:443")).isEqualTo(KeySelector.name("web:443"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "99999999999999999999", "id:xyz", "name-hex:1"})
    void refusesMalformedHandlesAndHexadecimalValues(String text) {
        assertThatThrownBy(() -> KeySelector.parse(text)).isInstanceOf(Refusal.class);
    }
}
