package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenWalk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TokenRecordsTest {
    private static final Salt SALT = new Salt(Octets.ofHex("5a".repeat(Salt.BYTES)));

    private final StoredToken stored = new StoredToken();

    @Test
    void reachesTheSameStatesWithAndWithoutSnapshots() {
        for (long seed = 0; seed < 10; seed++) {
            List<TokenWalk.Step> steps = TokenWalk.of(seed, 200);
            assertSameStates(steps.getFirst().before(), TokenWalk.eventsOf(steps));
        }
    }

    private static void assertSameStates(TokenState first, List<TokenEvent> events) {
        StoredToken token = new StoredToken();
        TokenState onHeap = first;
        TokenState state = first;
        for (int i = 0; i < events.size(); i++) {
            onHeap = TokenMachine.evolve(onHeap, events.get(i));
            state = TokenMachine.evolve(state, events.get(i));
            state = i % 7 == 0 ? token.restarted(state) : i % 3 == 0 ? token.saved(state) : state;
            assertThat(state).isEqualTo(onHeap);
            assertThat(state.counts().bytes())
                    .isEqualTo(state.objects().values().stream()
                            .mapToLong(StoredObject::bytes)
                            .sum());
        }
    }

    @Test
    void writesTheBytesItHasAlwaysWritten() {
        StringBuilder text = new StringBuilder(
                Octets.wrap(TokenRecords.head(stored.saved(token(SALT, 1)))).toHex());
        stored.records().records().forEach((key, value) -> text.append("\n" + key.toHex() + "=" + value.toHex()));
        Golden.verify(Path.of("src/test/resources/io/craton/hsm/core/codec/token-records-v1.hex"), text + "\n");
    }

    @Test
    void writesOnlyWhatHasChanged() {
        TokenState large = stored.saved(token(SALT, 500));

        assertThat(TokenRecords.head(large)).hasSizeLessThan(512);
        assertThat(RecordChanges.of(TokenRecords.tables(created(large, 501))).records())
                .hasSize(6);
    }

    @Test
    void findsAnObjectUnderItsPresentLabelOnlyAndLeavesNoRecordOfIt() {
        ObjectHandle handle = ObjectHandle.ofToken(1);
        TokenState renamed = TokenMachine.evolve(
                stored.restarted(token(SALT, 1)), new TokenEvent.ObjectChanged(Samples.CAUSE, object(1, 2)));

        assertThat(labelled(renamed, 1)).isEmpty();
        assertThat(labelled(renamed, 2)).containsExactly(handle);
        stored.saved(TokenMachine.evolve(renamed, new TokenEvent.ObjectDestroyed(Samples.CAUSE, handle)));
        assertThat(stored.records().records()).isEmpty();
    }

    @Test
    void letsNoMetadataPassForALabel() {
        ObjectMetadata forged =
                new ObjectMetadata(1, SearchDigests.choices(attributes(1)).getFirst(), Octets.EMPTY, Octets.EMPTY);
        Octets terms = SearchDigests.of(
                Attributes.builder()
                        .put(AttributeType.VENDOR_METADATA, forged.encoded())
                        .build(),
                LongUnaryOperator.identity());

        assertThat(labelled(token(SALT, 0).withObjects(List.of(object(2, 2).withTerms(terms))), 1))
                .isEmpty();
    }

    @Test
    void mergesTheObjectsOfSeveralTermsInOrder() {
        List<Long> terms = SearchDigests.choices(attributes(3)).stream()
                .flatMap(List::stream)
                .toList();

        assertThat(token(SALT, 4).catalog().having(terms, ObjectHandle.ofToken(1)))
                .containsExactly(ObjectHandle.ofToken(2), ObjectHandle.ofToken(3), ObjectHandle.ofToken(4));
    }

    @Test
    void saltsTermsAndFingerprintsAlsoAfterTheTokenWasBlanked() {
        assertThat(hiddenKeys(SALT)).hasSize(6).doesNotContainAnyElementsOf(hiddenKeys(Salt.NONE));
    }

    private static List<Octets> hiddenKeys(Salt salt) {
        TokenState blanked = TokenMachine.evolve(
                StoredToken.recovered(token(salt, 1)), new TokenEvent.TokenBlanked(Samples.CAUSE.request()));
        TokenState state = TokenMachine.evolve(
                created(blanked, 2), new TokenEvent.EncryptionsReserved(Octets.ofHex("f1".repeat(16)), 0, 256));
        return RecordChanges.of(TokenRecords.tables(state)).records().keySet().stream()
                .filter(key -> key.length() > 1 + Long.BYTES)
                .toList();
    }

    @Test
    void refusesOrReadsADamagedHeadButNeverFailsOtherwise() {
        Samples.damage(TokenRecords.head(token(SALT, 1)), 2_000, bad -> TokenRecords.read(bad, MemoryRecords.EMPTY));
    }

    private static Stream<ObjectHandle> labelled(TokenState state, int label) {
        return state.catalog().having(SearchDigests.choices(attributes(label)).getFirst(), FoundObjects.START);
    }

    private static TokenState token(Salt salt, int objects) {
        TokenState state = TokenState.blank(new SlotId(0), salt);
        for (int number = 1; number <= objects; number++) {
            state = created(state, number);
        }
        return state;
    }

    private static TokenState created(TokenState state, int number) {
        return TokenMachine.evolve(
                state,
                new TokenEvent.ObjectsCreated(Optional.of(Samples.CAUSE), List.of(object(number, number)), Samples.BY));
    }

    private static StoredObject object(int number, int label) {
        return PlainObjects.of(number, attributes(label))
                .withHandle(ObjectHandle.ofToken(number))
                .withTerms(SearchDigests.of(attributes(label), LongUnaryOperator.identity()));
    }

    private static Attributes attributes(int label) {
        return Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.LABEL, Octets.ofHex("%04x".formatted(label)))
                .build();
    }
}
