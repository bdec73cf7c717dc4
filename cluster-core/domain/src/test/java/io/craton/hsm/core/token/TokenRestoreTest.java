package io.craton.hsm.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.RestoreRecords;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenState.Identity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class TokenRestoreTest {
    private static final RequestId FIRST = new RequestId(TokenBuilder.APP, 1);
    private static final RequestId SECOND = new RequestId(TokenBuilder.OTHER, 1);
    private static final int OBJECTS = 2 * TokenPart.MAX_OBJECTS + 1;
    private static final Octets COUNTED = Octets.ofHex("01".repeat(16));
    private static final RestoreStep FINISH = new RestoreStep.Finish(new Identity(
            "restored", "0011", PinRecord.fresh(TokenBuilder.PIN), Optional.empty(), 0, TokenPolicy.DEFAULT));

    private TokenState slot = TokenState.blank(TokenBuilder.SLOT);

    private static List<TokenPart> parts() {
        List<StoredObject> objects = LongStream.rangeClosed(1, OBJECTS)
                .mapToObj(counter -> TokenBuilder.newObject(true).withHandle(ObjectHandle.ofToken(counter)))
                .toList();
        TokenState source = TokenBuilder.ready()
                .evolve(new TokenEvent.ObjectsCreated(
                        Optional.of(TokenBuilder.cause(TokenBuilder.APP, 9)), objects, TokenBuilder.BY))
                .evolve(new TokenEvent.EncryptionsReserved(COUNTED, 0, 512))
                .state();
        return TokenPart.of(source, Set.of()).toList();
    }

    private ObjectHandle begin(RequestId by) {
        Decision<TokenEvent> decision = step(by, ObjectHandle.ofToken(1), new RestoreStep.Begin(OBJECTS));
        return ((Result.Objects) ((Decision.Accepted<TokenEvent>) decision).result())
                .handles()
                .getFirst();
    }

    /** Every step is followed by a restart from a snapshot. */
    private Decision<TokenEvent> step(RequestId by, ObjectHandle following, RestoreStep step) {
        Decision<TokenEvent> decision = TokenRestore.decide(slot, new TokenEvent.Restoring(by, step), following);
        if (decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)) {
            events.forEach(
                    event -> slot = TokenMachine.evolve(slot, TokenEventCodec.decode(TokenEventCodec.encode(event))));
            slot = TokenStateCodec.decode(TokenStateCodec.encode(slot));
        }
        return decision;
    }

    @Test
    void theSlotIsEmptyUntilTheLastStepAndEveryStepCanBeRepeated() {
        ObjectHandle following = begin(FIRST);
        assertThat(begin(FIRST)).isEqualTo(following);
        for (TokenPart part : parts()) {
            step(FIRST, following, new RestoreStep.Add(part));
            step(FIRST, following, new RestoreStep.Add(part));
            assertThat(KeyMachine.decide(
                            slot,
                            new TokenCommand.OpenSession(TokenBuilder.cause(TokenBuilder.OTHER, 5), true, "n1"),
                            ObjectReader.NONE))
                    .isEqualTo(Decision.refused(Fault.TOKEN_NOT_INITIALIZED));
        }

        step(FIRST, following, FINISH);

        assertThat(step(FIRST, following, FINISH)).isEqualTo(Decision.unchanged());
        assertThat(step(FIRST, following, new RestoreStep.Cancel()))
                .isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
        assertThat(slot.objects()).hasSize(OBJECTS);
        assertThat(slot.encryptions().usedBy(COUNTED)).isEqualTo(512);
    }

    @Test
    void aNewTokenDropsWhatAnInterruptedRestoreHasLeft() {
        ObjectHandle following = begin(FIRST);
        step(FIRST, following, new RestoreStep.Add(parts().getFirst()));

        slot = TokenMachine.evolve(
                slot,
                new TokenEvent.TokenInitialized(
                        TokenBuilder.cause(TokenBuilder.OTHER, 1), "new", "22", TokenBuilder.PIN));

        assertThat(slot.objects()).isEmpty();
        assertThat(step(FIRST, following, FINISH)).isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
        assertThat(step(FIRST, following, new RestoreStep.Begin(1)))
                .isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
    }

    @Test
    void anOvertakenRestoreCannotFinishEvenIfItsFirstStepArrivesAgain() {
        ObjectHandle following = begin(FIRST);
        step(FIRST, following, new RestoreStep.Add(parts().getFirst()));

        begin(SECOND);
        assertThat(step(FIRST, following, FINISH)).isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
        begin(FIRST);

        assertThat(slot.objects()).isEmpty();
        assertThat(step(FIRST, following, FINISH)).isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
    }

    @Test
    void refusesHandlesThatWereNotReserved() {
        ObjectHandle following = begin(FIRST);
        TokenPart shifted = parts().getFirst().renumbered(handle -> new ObjectHandle(handle.value() + 2L * OBJECTS));

        assertThat(step(FIRST, following, new RestoreStep.Add(shifted)))
                .isEqualTo(Decision.refused(Fault.DEVICE_MEMORY));
    }

    @Test
    void noCountOfEncryptionsDecreases() {
        Octets other = Octets.ofHex("02".repeat(16));
        EncryptionLedger now = EncryptionLedger.EMPTY.with(COUNTED, 900, 10).with(other, 50, 10);

        EncryptionLedger merged = now.atLeast(EncryptionLedger.of(TreePMap.singleton(COUNTED, 512L), 100));

        assertThat(merged.used()).isEqualTo(Map.of(COUNTED, 900L));
        assertThat(merged.usedBy(other)).isEqualTo(100);
    }

    @Test
    void keepsTheSettingsAndTheVersionsWithoutAValue() {
        KeySettings settings = new KeySettings(3, true, 5, true);
        VersionRecord version = VersionRecord.first(ObjectHandle.ofToken(1), 1).with(Key.Content.REMOVED);
        TokenState source = TokenBuilder.ready()
                .evolve(new TokenEvent.SettingsChanged(settings))
                .evolve(new TokenEvent.KeyRotated(
                        List.of(TokenBuilder.newObject(true).withHandle(version.key())),
                        List.of(version),
                        Optional.empty()))
                .evolve(new TokenEvent.EncryptionsReserved(COUNTED, 0, 512))
                .state();

        ObjectHandle following = begin(FIRST);
        TokenPart.of(source, Set.of())
                .map(part -> RestoreRecords.decode(RestoreRecords.encode(part.renumbered(UnaryOperator.identity()))))
                .forEach(part -> step(FIRST, following, new RestoreStep.Add(part)));
        step(FIRST, following, FINISH);

        assertThat(slot.lifecycles().settings()).isEqualTo(settings);
        assertThat(slot.lifecycles().versions().of(version.key())).contains(version);
    }
}
