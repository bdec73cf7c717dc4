package io.craton.hsm.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.seal.PinWrap;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with different backends share their tokens. */
class PinKeyBackendsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 65})
    void everyModuleUnwrapsWhatAnotherWrappedUnderAPin(int pinBytes) {
        SecretMemory memory = SecretMemory.ofProcess();
        try (Secret pin = memory.take("7".repeat(pinBytes).getBytes(StandardCharsets.US_ASCII));
                Secret secret = memory.take(new byte[] {1, 2, 3})) {
            PinWrap.WrappedKey wrapped = Modules.all().pinWrap().wrapSecret(secret, pin, PinWrap.MIN_ITERATIONS);

            for (CryptoModule module : new CryptoModule[] {Modules.jdk(), Modules.approved()}) {
                try (Secret unwrapped =
                        module.pinWrap().unwrapSecret(wrapped, pin).orElseThrow()) {
                    assertThat(Secrets.equal(unwrapped, secret)).isTrue();
                }
            }
        }
    }
}
