package io.craton.hsm.ops.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.api.Pin;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestJsonTest {
    record Order(@Nullable String name, @Nullable Pin pin) {}

    /** Latin-1, an overlong form, and half of a surrogate pair as bytes and as an escape. */
    @ParameterizedTest
    @ValueSource(strings = {"p\u00e4ss", "\u00c1\u00a1", "\u00ed\u00a0\u0080", "\\ud800"})
    void refusesTextThatWouldBeStoredAsOtherText(String text) {
        for (String field : new String[] {"name", "pin"}) {
            byte[] body = ("{\"" + field + "\":\"" + text + "\"}").getBytes(ISO_8859_1);

            assertThatThrownBy(() -> RequestJson.readBody(body, Order.class, new RequestPins()))
                    .isInstanceOf(RequestJson.MalformedException.class);
        }
    }

    @Test
    void refusesAFormInLatin1() {
        assertThatThrownBy(() -> RequestJson.readForm("name=p%E4ss".getBytes(ISO_8859_1), Order.class))
                .hasMessageContaining("UTF-8");
    }
}
