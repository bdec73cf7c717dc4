package io.craton.hsm.ops.cli.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.token.SlotView.ApplicationPin;
import java.util.List;
import org.junit.jupiter.api.Test;

class TokenTextTest {
    @Test
    void namesTheRevokedPinsThatUnlockingDoesNotCure() {
        ApplicationPin locked = new ApplicationPin("web", false, true, 10, "locked");
        ApplicationPin revoked = new ApplicationPin("till", true, false, 0, "revoked");

        assertThat(TokenText.stillRevoked(List.of(locked))).isEmpty();
        assertThat(TokenText.stillRevoked(List.of(locked, revoked))).contains("revoked: till.", "pin set");
    }
}
