package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UsageRecordsTest {
    private final TokenState created = TokenMachine.evolve(
            TokenMachine.evolve(
                    Samples.TOKEN_STATE, new TokenEvent.ObjectDestroyed(Samples.CAUSE, Samples.OBJECT.handle())),
            new TokenEvent.ObjectsCreated(Optional.of(Samples.CAUSE), List.of(Samples.OBJECT), Samples.BY));
    private final TokenState state = Samples.TOKEN_EVENTS.stream()
            .filter(event -> event instanceof TokenEvent.UsesReported)
            .reduce(created, TokenMachine::evolve, (_, last) -> last);

    @Test
    void writesTheBytesItHasAlwaysWritten() {
        Golden.verify(
                Path.of("src/test/resources/io/craton/hsm/core/codec/token-state-with-statistics-v1.hex"),
                HexFormat.of().formatHex(TokenStateCodec.encode(state)) + "\n");
    }

    @Test
    void readsBackWhatItWrote() {
        assertThat(state.usage().histories()).isNotEmpty();
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(state))).isEqualTo(state);
        assertThat(StoredToken.recovered(state)).isEqualTo(state);
    }

    @Test
    void readsBackNamesThatAreNotValidUnicode() {
        List<UsageReport.Entry> entries = Stream.of("a", String.valueOf(Character.MIN_SURROGATE))
                .map(name -> new UsageReport.Entry(
                        UsageReport.SESSION_KEYS, new UseTally(1, new UserAndTime(new KeyUser(name, true), 0))))
                .toList();
        TokenState used = TokenMachine.evolve(state, new TokenEvent.UsesReported(new UsageReport("n2/00", 1, entries)));

        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(used))).isEqualTo(used);
    }

    @Test
    void refusesStatisticsOfAnObjectThatDoesNotExist() {
        byte[] withoutObjects = TokenStateCodec.toProto(state).toBuilder()
                .clearObjects()
                .build()
                .toByteArray();

        assertThatThrownBy(() -> TokenStateCodec.decode(withoutObjects)).isInstanceOf(CorruptRecordException.class);
    }

    @Test
    void leavesNoStatisticsOfADestroyedObjectOrToken() {
        TokenState destroyed =
                TokenMachine.evolve(state, new TokenEvent.ObjectDestroyed(Samples.CAUSE, Samples.OBJECT.handle()));

        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(destroyed))
                        .usage()
                        .totals())
                .isEmpty();
        assertThat(TokenMachine.evolve(state, new TokenEvent.TokenBlanked(Samples.CAUSE.request()))
                        .usage())
                .isEqualTo(UsageLedger.EMPTY);
    }
}
