package io.craton.hsm.ops.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenOfRelease;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copies and schedules of version 1.0.0. */
class KeyConversionTest {
    private final TokenOfRelease token = new TokenOfRelease();
    private final KeyConversion conversion = new KeyConversion();

    private void convert() {
        assertThat(conversion.isDue(token.keys().state())).isTrue();
        for (int step = 0; step < 20 && conversion.isDue(token.keys().state()); step++) {
            conversion.next(token.keys()).forEach(token::evolve);
        }
        assertThat(conversion.isDue(token.keys().state())).isFalse();
    }

    private void compromise(ObjectHandle key) {
        StateChange change =
                new StateChange(KeyState.COMPROMISED, "leaked", new UserAndTime(new KeyUser("anne", true), 1));
        token.evolve(new TokenEvent.KeyStatesChanged(List.of(key), change, StateChange.Effect.IMMEDIATE));
    }

    @Test
    void linksEveryCopyToItsOriginalAndKeepsWhatStoppedIt() {
        ObjectHandle original = token.store("original");
        ObjectHandle copy = token.store("copy", original);
        ObjectHandle grandchild = token.store("grandchild", original, copy);
        compromise(copy);

        convert();

        assertThat(Stream.of(copy, grandchild).map(token.keys()::originalOf)).containsOnly(Optional.of(original));
        assertThat(Stream.of(original, copy, grandchild).map(token::stateOf))
                .containsExactly(KeyState.ACTIVE, KeyState.COMPROMISED, KeyState.COMPROMISED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOldestCopyTakesThePlaceOfADestroyedOriginal(boolean wasCompromised) {
        ObjectHandle original = token.store("original");
        ObjectHandle heir = token.store("heir", original);
        ObjectHandle sibling = token.store("sibling", original);
        if (wasCompromised) {
            compromise(original);
        }
        token.destroy(original);

        convert();

        assertThat(Stream.of(heir, sibling).map(token.keys()::originalOf))
                .containsExactly(Optional.empty(), Optional.of(heir));
        assertThat(Stream.of(heir, sibling).map(token::stateOf))
                .containsOnly(wasCompromised ? KeyState.COMPROMISED : KeyState.ACTIVE);
    }

    @ParameterizedTest
    @CsvSource({"7, false", "1, true"})
    void aScheduleWithAnOverlapIsAnOperatorsAndSevenDaysCountAsTheDefault(int days, boolean isChosen) {
        ObjectHandle key = token.store("key");
        RotationSchedule old =
                new RotationSchedule(1_000, Duration.ofDays(days).toMillis(), true, false, 5, Optional.empty());
        token.evolve(new TokenEvent.KeyRotated(
                List.of(), List.of(VersionRecord.first(key, 1).with(Optional.of(old))), Optional.empty()));

        convert();

        RotationSchedule converted = token.keys()
                .state()
                .lifecycles()
                .versions()
                .of(key)
                .flatMap(VersionRecord::schedule)
                .orElseThrow();
        assertThat(converted.author().orElseThrow().isOperator()).isTrue();
        assertThat(converted.isOverlapChosen()).isEqualTo(isChosen);
    }
}
