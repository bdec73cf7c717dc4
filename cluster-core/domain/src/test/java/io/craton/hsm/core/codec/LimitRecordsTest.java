package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LimitRecordsTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);

    private static final LimitLedger LEDGER = LimitLedger.EMPTY
            .inEpoch(2)
            .with(
                    KEY,
                    LimitedKey.UNLIMITED
                            .with(KeyLimits.parse("sign=100").orElseThrow())
                            .after(new BlockRequest(KEY, LimitedOperation.SIGN, "n1/a", 3, 0, 16), 7));

    private static TokenStateProto written(LimitLedger ledger) {
        TokenStateProto.Builder proto = TokenStateProto.newBuilder();
        LimitRecords.write(ledger, proto);
        return proto.build();
    }

    @Test
    void keepsTheFormatOfSnapshots() {
        assertThat(HexFormat.of().formatHex(written(LEDGER).toByteArray()))
                .isEqualTo("920324080212087369676e3d3130301a160a047369676e1807320c0a046e312f61100318062007980302");
        assertThat(LimitRecords.read(written(LEDGER), Set.of(KEY))).isEqualTo(LEDGER);
    }

    @Test
    void writesNothingThatOlderNodesCannotReadForATokenWithoutLimits() {
        assertThat(written(LimitLedger.EMPTY).toByteArray()).isEmpty();
    }

    @Test
    void refusesTheLimitsOfAMissingObject() {
        assertThatThrownBy(() -> LimitRecords.read(written(LEDGER), Set.of()))
                .isInstanceOf(CorruptRecordException.class);
    }
}
