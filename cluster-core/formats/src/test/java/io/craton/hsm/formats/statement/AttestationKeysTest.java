package io.craton.hsm.formats.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AttestationKeysTest {
    private static final AttestationKeys SAMPLE = new AttestationKeys(
            Optional.of(new AttestationKeys.Key(Octets.ofHex("a1a2"), Octets.ofHex("b1"))),
            "pem",
            Optional.of(new AttestationKeys.Key(Octets.ofHex("c1"), Octets.ofHex("d1d2"))));

    /** Clusters have stored this format. */
    private static final Octets VERSION_1 = Octets.ofHex("01" + "010002a1a20001b1" + "000370656d" + "010001c10002d1d2");

    @Test
    void keepsThePersistedFormat() {
        assertThat(SAMPLE.encode()).isEqualTo(VERSION_1.toByteArray());
        assertThat(AttestationKeys.decode(VERSION_1.toByteArray())).isEqualTo(SAMPLE);
    }

    @Test
    void rejectsEveryTruncatedRecord() {
        for (int length = 0; length < VERSION_1.length(); length++) {
            byte[] part = Arrays.copyOf(VERSION_1.toByteArray(), length);
            assertThatThrownBy(() -> AttestationKeys.decode(part)).isInstanceOf(CorruptRecordException.class);
        }
    }

    @Test
    void limitsTheChain() {
        AttestationKeys longest =
                new AttestationKeys(SAMPLE.active(), "x".repeat(AttestationKeys.MAX_CHAIN_CHARS), Optional.empty());

        assertThat(AttestationKeys.decode(longest.encode())).isEqualTo(longest);
        assertThatThrownBy(() -> new AttestationKeys(SAMPLE.active(), longest.chain() + "x", Optional.empty()))
                .isInstanceOf(CorruptRecordException.class);
    }
}
