package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RotationRecordsTest {
    private final TokenState state = TokenMachine.evolve(
            Samples.TOKEN_STATE,
            new TokenEvent.KeyRotated(
                    List.of(),
                    List.of(VersionRecord.first(Samples.OBJECT.handle(), 3)
                            .with(Optional.of(new RotationSchedule(2_000, 500, true, true, 3_000, Optional.empty())))),
                    Optional.empty()));

    @Test
    void writesTheBytesItHasAlwaysWritten() {
        Golden.verify(
                Path.of("src/test/resources/io/craton/hsm/core/codec/token-state-with-key-versions-v1.hex"),
                HexFormat.of().formatHex(TokenStateCodec.encode(state)) + "\n");
    }

    @Test
    void readsBackWhatItWrote() {
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(state))).isEqualTo(state);
        assertThat(StoredToken.recovered(state)).isEqualTo(state);
    }
}
