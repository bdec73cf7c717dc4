package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.TimingDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MacTimingTest {
    private static final int INPUTS = 2_500;
    private static final byte[] DATA = OperationsTest.bytes(32);

    /**
     * Does not measure the speed of the machine. It shows that a leak would be detectable here, and that there is none
     * of that size.
     */
    @Test
    void comparesMacsInConstantTime() {
        CryptoModule module = Modules.jdk();
        try (UsableKey key = OperationsTest.secretKey(module, KeyType.GENERIC_SECRET, 32)) {
            byte[] right = mac(module, key);
            List<byte[]> near = new ArrayList<>();
            List<byte[]> far = new ArrayList<>();
            Random random = new Random(1);
            for (int i = 0; i < INPUTS; i++) {
                byte[] nearly = right.clone();
                nearly[right.length - 1] ^= 1;
                near.add(nearly);
                byte[] other = new byte[right.length];
                random.nextBytes(other);
                far.add(other);
            }
            TimingDifference.assertNoLeak(
                    mac -> module.verify(key, Mechanism.SHA256_HMAC, None.NONE, DATA, 0, DATA.length, mac),
                    mac -> TimingDifference.leakyEquals(mac(module, key), mac),
                    near,
                    far);
        }
    }

    private static byte[] mac(CryptoModule module, UsableKey key) {
        return done(module.sign(key, Mechanism.SHA256_HMAC, None.NONE, DATA, 0, DATA.length));
    }
}
