package io.craton.hsm.core.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import org.junit.jupiter.api.Test;

/** With values this long, a comparison that stops early is thousands of times faster, whatever else the machine does. */
class TemplateTimingTest {
    private static final int BYTES = 4 << 20;
    private static final int TOLERANCE = 10;

    private final Attributes secret = object(ObjectClass.DATA, new byte[BYTES]);

    @Test
    void takesAsLongForAGuessThatIsWrongFromItsFirstByte() {
        assertThat(fastest(guess(0)) * TOLERANCE).isGreaterThan(fastest(guess(BYTES - 1)));
    }

    @Test
    void comparesAllValuesAfterOneHasDiffered() {
        Attributes otherClass = object(ObjectClass.CERTIFICATE, new byte[BYTES]);
        assertThat(fastest(otherClass) * TOLERANCE).isGreaterThan(fastest(guess(BYTES - 1)));
    }

    private static Attributes guess(int wrongByte) {
        byte[] value = new byte[BYTES];
        value[wrongByte] = 1;
        return object(ObjectClass.DATA, value);
    }

    private static Attributes object(ObjectClass objectClass, byte[] value) {
        return Attributes.builder()
                .put(objectClass)
                .put(AttributeType.VALUE, Octets.wrap(value))
                .build();
    }

    /** Load and compilation only slow a run down, so the fastest one counts. */
    private long fastest(Attributes wanted) {
        long nanos = Long.MAX_VALUE;
        for (int i = 0; i < 20; i++) {
            long start = System.nanoTime();
            boolean matches = secret.matches(wanted);
            nanos = Math.min(nanos, System.nanoTime() - start);
            assertThat(matches).isFalse();
        }
        return nanos;
    }
}
