package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseCount;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UsageRecordsTest {
    private final TokenState created = TokenMachine.evolve(
            Samples.TOKEN_STATE, new TokenEvent.ObjectsCreated(Samples.CAUSE, List.of(Samples.OBJECT), Samples.BY));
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
        assertThat(TokenStateParts.decode(TokenStateParts.encode(state))).isEqualTo(state);
    }

    @Test
    void readsBackNamesThatAreNotValidUnicode() {
        List<UsageReport.Entry> entries = Stream.of("a", String.valueOf(Character.MIN_SURROGATE))
                .map(name -> new UsageReport.Entry(
                        UsageReport.SESSION_KEYS, new UseCount(1, new UserAndTime(new KeyUser(name, true), 0))))
                .toList();
        TokenState used = TokenMachine.evolve(state, new TokenEvent.UsesReported(new UsageReport("n2/00", 1, entries)));

        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(used))).isEqualTo(used);
    }

    @Test
    void writesManyStatisticsInPartsOfBoundedSize() {
        UserAndTime by = new UserAndTime(new KeyUser("€".repeat(UsageLimits.MAX_NAME_CHARACTERS), false), 1);
        TokenState large = state;
        for (int number = 10; number < 7_000; number++) {
            ObjectHandle handle = ObjectHandle.ofToken(number);
            StoredObject object = new StoredObject(handle, Samples.OBJECT.uid(), false, Octets.EMPTY, Optional.empty());
            large = TokenMachine.evolve(large, new TokenEvent.ObjectsCreated(Samples.CAUSE, List.of(object), by));
        }

        List<Supplier<byte[]>> parts = TokenStateParts.encode(large);

        assertThat(parts).hasSizeGreaterThan(3).allMatch(part -> part.get().length <= TokenStateParts.PART_BYTES);
        assertThat(TokenStateParts.decode(parts)).isEqualTo(large);
    }

    @Test
    void refusesStatisticsOfAnObjectThatDoesNotExist() {
        byte[] withoutObjects = TokenStateCodec.withoutObjects(
                        state, state.usage().totals().keySet())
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
