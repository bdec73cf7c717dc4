package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestContentTest {
    private static Slice text(String text) {
        return Slice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Request generation(long mechanism, boolean isSensitive, String label) {
        return new Request.GenerateKey(
                1,
                new Wire.MechanismUse(mechanism, Slice.EMPTY),
                List.of(
                        new Wire.Attribute(Cka.SENSITIVE, Slice.of(new byte[] {(byte) (isSensitive ? 1 : 0)})),
                        new Wire.Attribute(Cka.LABEL, text(label))));
    }

    @Test
    void tellsChangesApart() {
        assertThat(Stream.of(
                                new Request.DestroyObject(1, 2),
                                new Request.DestroyObject(1, 3),
                                new Request.DestroyObject(2, 3),
                                new Request.Logout(1),
                                new Request.CloseSession(1),
                                new Request.Login(1, Cku.USER, text("1234")),
                                new Request.Login(1, Cku.SO, text("1234")),
                                generation(Ckm.AES_KEY_GEN, true, "one"),
                                generation(Ckm.AES_KEY_GEN, false, "one"),
                                generation(Ckm.AES_KEY_GEN, true, "two"),
                                new Request.InitToken(1, text("1234"), "one"),
                                new Request.InitToken(1, text("1234"), "two"),
                                generation(Ckm.GENERIC_SECRET_KEY_GEN, true, "one"))
                        .map(RequestContent::of))
                .doesNotHaveDuplicates()
                .allMatch(content -> content.isPresent());
    }

    @Test
    void revealsNoPinsOrKeys() {
        assertThat(RequestContent.of(new Request.Login(1, Cku.USER, text("1234"))))
                .isEqualTo(RequestContent.of(new Request.Login(1, Cku.USER, text("98765432"))));
        assertThat(RequestContent.of(new Request.SetPin(1, text("1234"), text("2345"))))
                .isEqualTo(RequestContent.of(new Request.SetPin(1, text("a"), text("b"))));
        assertThat(RequestContent.of(creation("secret"))).isEqualTo(RequestContent.of(creation("public")));
        assertThat(RequestContent.of(derivation("secret"))).isEqualTo(RequestContent.of(derivation("public")));
    }

    private static Request creation(String value) {
        return new Request.CreateObject(1, List.of(new Wire.Attribute(Cka.VALUE, text(value))));
    }

    private static Request derivation(String data) {
        return new Request.DeriveKey(1, new Wire.MechanismUse(Ckm.CONCATENATE_BASE_AND_DATA, text(data)), 2, List.of());
    }

    @Test
    void omitsOperationsThatChangeNothing() {
        assertThat(RequestContent.of(new Request.SessionInfo(1))).isEmpty();
    }
}
