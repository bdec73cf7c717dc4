package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KeyStateRecordsTest {
    private static final ObjectHandle KEY = Samples.OBJECT.handle();
    private static final ObjectHandle DESTROYED = ObjectHandle.ofToken(1);

    private final TokenState withOriginal = Stream.of(
                    event(KeyState.ACTIVE, StateChange.Effect.EARLY_START),
                    event(KeyState.DEACTIVATED, StateChange.Effect.SCHEDULED_END),
                    event(KeyState.COMPROMISED, StateChange.Effect.IMMEDIATE))
            .reduce(Samples.TOKEN_STATE, TokenMachine::evolve, (_, last) -> last);

    /** The same, if the destroyed key was never copied. */
    private final TokenState state = TokenStateCodec.decode(TokenStateCodec.toProto(withOriginal).toBuilder()
            .clearCopiedKeys()
            .build()
            .toByteArray());

    private static TokenEvent event(KeyState to, StateChange.Effect effect) {
        UserAndTime by = new UserAndTime(new KeyUser("alice", true), 1_000L * to.id());
        return new TokenEvent.KeyStatesChanged(List.of(KEY, DESTROYED), new StateChange(to, "reason", by), effect);
    }

    @Test
    void writesTheBytesItHasAlwaysWritten() {
        Golden.verify(
                Path.of("src/test/resources/io/craton/hsm/core/codec/token-state-with-key-states-v1.hex"),
                HexFormat.of().formatHex(TokenStateCodec.encode(state)) + "\n");
    }

    @Test
    void readsBackWhatItWrote() {
        assertThat(state.lifecycles().states().destroyed()).containsOnlyKeys(DESTROYED);
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(state))).isEqualTo(state);
        assertThat(StoredToken.recovered(state)).isEqualTo(state);
    }

    @Test
    void readsBackADestroyedOriginalAsOneThatIsNeverForgotten() {
        assertThat(withOriginal.lifecycles().states().destroyed()).isEmpty();
        assertThat(withOriginal.lifecycles().duplicates().copied()).containsKey(DESTROYED);
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(withOriginal))).isEqualTo(withOriginal);
        assertThat(StoredToken.recovered(withOriginal)).isEqualTo(withOriginal);
    }

    @ParameterizedTest
    @EnumSource
    void readsBackEveryEffect(StateChange.Effect effect) {
        TokenEvent event = event(KeyState.DEACTIVATED, effect);
        assertThat(TokenEventCodec.decode(TokenEventCodec.encode(event))).isEqualTo(event);
    }
}
