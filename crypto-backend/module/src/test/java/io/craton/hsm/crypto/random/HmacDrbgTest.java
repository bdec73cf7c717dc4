package io.craton.hsm.crypto.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HmacDrbgTest {
    private static final byte[] ENTROPY = new byte[64];
    private static final byte[] NOTHING = {};

    private static byte[] generate(HmacDrbg drbg) {
        byte[] target = new byte[40];
        drbg.generate(target, 0, target.length);
        return target;
    }

    @Test
    void refusesToContinueWithoutAReseedAfterTheLastRequest() {
        HmacDrbg drbg = new HmacDrbg(ENTROPY, NOTHING, NOTHING, 2);
        generate(drbg);
        generate(drbg);
        assertThatThrownBy(() -> generate(drbg)).isInstanceOf(IllegalStateException.class);
        drbg.reseed(ENTROPY, NOTHING);
        assertThat(generate(drbg)).isNotEqualTo(new byte[40]);
        assertThat(HmacDrbg.MAX_REQUESTS).isEqualTo(1L << 48);
    }

    @Test
    void returnsAtMostTheRequestLimit() {
        HmacDrbg drbg = new HmacDrbg(ENTROPY, NOTHING, NOTHING);
        byte[] target = new byte[HmacDrbg.MAX_REQUEST_BYTES + 1];
        drbg.generate(target, 0, HmacDrbg.MAX_REQUEST_BYTES);
        assertThatThrownBy(() -> drbg.generate(target, 0, target.length)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void differsByItsPersonalization() {
        assertThat(generate(new HmacDrbg(ENTROPY, NOTHING, new byte[] {1})))
                .isNotEqualTo(generate(new HmacDrbg(ENTROPY, NOTHING, new byte[] {2})));
    }

    @Test
    void givesNothingOnceItIsClosed() {
        HmacDrbg drbg = new HmacDrbg(ENTROPY, NOTHING, NOTHING);
        drbg.close();
        assertThatThrownBy(() -> generate(drbg)).isInstanceOf(IllegalStateException.class);
    }
}
