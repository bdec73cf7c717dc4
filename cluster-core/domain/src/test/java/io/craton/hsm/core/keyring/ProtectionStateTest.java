package io.craton.hsm.core.keyring;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.KeyProtectionCodec;
import io.craton.hsm.core.keyring.ProtectionState.Report;
import io.craton.hsm.core.shares.ShareSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProtectionStateTest {
    private static final List<String> MEMBERS = List.of("n1", "n2");
    private static final Optional<KeyLock> LOCK =
            Optional.of(new KeyLock.Passphrase(Octets.ofHex("aa"), Octets.ofHex("bb"), Octets.ofHex("cc"), 600_000));
    private static final ProtectionState SWITCHED = ProtectionState.BLANK.switchedTo(ProtectionMethod.TPM, LOCK);

    @Test
    void countsANodeOnlyOnceItHasAppliedTheLatestSwitch() {
        ProtectionState state = SWITCHED.reported("n1", new Report(1, ProtectionMethod.TPM, ""), MEMBERS)
                .reported("n2", new Report(1, ProtectionMethod.FILE, "no device"), MEMBERS);

        assertThat(MEMBERS).filteredOn(state::isAppliedBy).containsExactly("n1");
        assertThat(state.problemOf("n2")).contains("no device");

        ProtectionState later = state.switchedTo(ProtectionMethod.PASSPHRASE, LOCK);
        assertThat(MEMBERS).noneMatch(later::isAppliedBy);
        assertThat(later.problemOf("n2")).isEmpty();
        assertThat(later.methodOf("n1")).isEqualTo(ProtectionMethod.TPM);
    }

    @Test
    void takesTheProtectionOfAKeyFileOnlyIfItIsNewer() {
        assertThat(ProtectionState.BLANK.notBehind(SWITCHED.wanted())).isEqualTo(SWITCHED);
        assertThat(SWITCHED.notBehind(KeyProtection.NONE)).isEqualTo(SWITCHED);
    }

    @Test
    void keepsItsPersistedForm() {
        ProtectionState state = SWITCHED.reported("n1", new Report(1, ProtectionMethod.FILE, "x"), MEMBERS);
        String stored = "01" + "0000000000000001" + "03" + "01" + "0001aa" + "0001bb" + "0001cc" + "000927c0" + "01"
                + "00026e31" + "0000000000000001" + "00" + "000178";

        assertThat(HexFormat.of().formatHex(KeyProtectionCodec.encode(state))).isEqualTo(stored);
        assertThat(KeyProtectionCodec.decode(HexFormat.of().parseHex(stored))).isEqualTo(state);
    }

    @Test
    void keepsThePersistedFormOfShares() {
        Octets digest = Octets.wrap(new byte[32]);
        KeyLock lock =
                new KeyLock.Shares(Octets.ofHex("aa"), Octets.ofHex("bb"), new ShareSet(2, List.of(digest, digest)));
        ProtectionState state = ProtectionState.BLANK.switchedTo(ProtectionMethod.SHARES, Optional.of(lock));
        String stored =
                "01" + "0000000000000001" + "02" + "02" + "0001aa" + "0001bb" + "004102" + "00".repeat(64) + "00";

        assertThat(HexFormat.of().formatHex(KeyProtectionCodec.encode(state))).isEqualTo(stored);
        assertThat(KeyProtectionCodec.decode(HexFormat.of().parseHex(stored))).isEqualTo(state);
    }
}
