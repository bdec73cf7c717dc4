package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TwoPassGcmTest {
    private static final MechanismParameters GCM = gcm(12, 128);
    private static final byte[] PLAINTEXT = OperationsTest.bytes(101);

    static List<CryptoModule> backends() {
        return Modules.each().toList();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("backends")
    void returnsThePlaintextOnlyInTheSecondPassAndBuffersNothing(CryptoModule module) {
        try (UsableKey key = OperationsTest.secretKey(module, KeyType.AES, 32)) {
            for (MechanismParameters parameters : List.of(GCM, gcm(12, 96), gcm(7, 128), gcm(64, 128))) {
                if (!GCM.equals(parameters)
                        && !module.encrypt(key, Mechanism.AES_GCM, parameters, PLAINTEXT, 0, 1)
                                .isDone()) {
                    continue; // Some backends take only IVs of 12 bytes.
                }
                byte[] sealed =
                        done(module.encrypt(key, Mechanism.AES_GCM, parameters, PLAINTEXT, 0, PLAINTEXT.length));
                for (int step : new int[] {1, 7, 16, 105, sealed.length}) {
                    PartialOperation passes =
                            done(module.beginTwoPasses(Mechanism.AES_GCM, parameters, key, sealed.length));

                    assertThat(fed(passes, sealed, step).size()).isZero();
                    assertThat(passes.bufferBytesAfter(step)).isZero();
                    ByteArrayOutputStream opened = fed(passes, sealed, step);
                    opened.writeBytes(done(passes.finish()));
                    assertThat(opened.toByteArray()).isEqualTo(PLAINTEXT);
                }
            }
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("backends")
    void refusesAChangeOfAnyByteInEitherPass(CryptoModule module) {
        try (UsableKey key = OperationsTest.secretKey(module, KeyType.AES, 32)) {
            byte[] sealed = done(module.encrypt(key, Mechanism.AES_GCM, GCM, PLAINTEXT, 0, PLAINTEXT.length));
            for (int i = 0; i < sealed.length; i++) {
                byte[] changed = sealed.clone();
                changed[i] ^= 1;
                PartialOperation first = done(module.beginTwoPasses(Mechanism.AES_GCM, GCM, key, sealed.length));
                PartialOperation second = done(module.beginTwoPasses(Mechanism.AES_GCM, GCM, key, sealed.length));
                fed(second, sealed, sealed.length);
                fed(second, changed, sealed.length);

                assertThat(first.update(changed, 0, changed.length))
                        .isEqualTo(Outcome.refused(Fault.ENCRYPTED_DATA_INVALID));
                assertThat(first.update(changed, 0, changed.length))
                        .isEqualTo(Outcome.refused(Fault.OPERATION_NOT_INITIALIZED));
                assertThat(second.finish()).isEqualTo(Outcome.refused(Fault.ENCRYPTED_DATA_INVALID));
            }
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("backends")
    void takesExactlyTwoPassesOfTheAnnouncedLength(CryptoModule module) {
        Outcome<?> wrongLength = Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        try (UsableKey key = OperationsTest.secretKey(module, KeyType.AES, 32)) {
            byte[] sealed = done(module.encrypt(key, Mechanism.AES_GCM, GCM, PLAINTEXT, 0, PLAINTEXT.length));
            PartialOperation once = done(module.beginTwoPasses(Mechanism.AES_GCM, GCM, key, sealed.length));
            PartialOperation longer = done(module.beginTwoPasses(Mechanism.AES_GCM, GCM, key, sealed.length));
            fed(once, sealed, sealed.length);
            fed(longer, sealed, sealed.length);
            fed(longer, sealed, sealed.length);

            assertThat(once.finish()).isEqualTo(wrongLength);
            assertThat(longer.update(sealed, 0, 1)).isEqualTo(wrongLength);
            assertThat(module.beginTwoPasses(Mechanism.AES_GCM, GCM, key, 15)).isEqualTo(wrongLength);
            assertThat(module.beginTwoPasses(Mechanism.AES_CCM, GCM, key, 99))
                    .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
        }
    }

    private static MechanismParameters gcm(int ivBytes, int tagBits) {
        return new MechanismParameters.Gcm(Octets.wrap(OperationsTest.bytes(ivBytes)), Octets.ofHex("aabb"), tagBits);
    }

    private static ByteArrayOutputStream fed(PartialOperation operation, byte[] data, int step) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        for (int offset = 0; offset < data.length; offset += step) {
            output.writeBytes(done(operation.update(data, offset, Math.min(step, data.length - offset))));
        }
        return output;
    }
}
