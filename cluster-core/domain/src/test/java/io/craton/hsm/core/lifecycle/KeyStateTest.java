package io.craton.hsm.core.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.separation.UseEffects;
import io.craton.hsm.core.separation.UseTable;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class KeyStateTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);
    private static final long START = Instant.parse("2030-01-10T00:00:00Z").toEpochMilli();
    private static final long END = Instant.parse("2030-03-01T00:00:00Z").toEpochMilli();
    private static final Attributes DATED = key("20300110", "20300231");

    private static Attributes key(String start, String end) {
        return Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(AttributeType.START_DATE, Octets.wrap(start.getBytes(StandardCharsets.US_ASCII)))
                .put(AttributeType.END_DATE, Octets.wrap(end.getBytes(StandardCharsets.US_ASCII)))
                .build();
    }

    private static StateChange change(KeyState to, long atMillis) {
        return new StateChange(to, "test", new UserAndTime(new KeyUser("alice", true), atMillis));
    }

    private static KeyStates recorded(KeyState to) {
        return KeyStates.EMPTY.with(List.of(KEY), change(to, 1), StateChange.Effect.IMMEDIATE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PRE_ACTIVE  | ACTIVE COMPROMISED DESTROYED
            ACTIVE      | SUSPENDED DEACTIVATED COMPROMISED DESTROYED
            SUSPENDED   | ACTIVE DEACTIVATED COMPROMISED DESTROYED
            DEACTIVATED | COMPROMISED DESTROYED
            COMPROMISED | DESTROYED
            DESTROYED   | ''
            """)
    void hasTheTransitionsOfTheStandard(KeyState from, String to) {
        assertThat(Arrays.stream(KeyState.values())
                        .filter(from::mayBecome)
                        .map(Enum::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(to);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PRE_ACTIVE  | ''
            SUSPENDED   | DECRYPT VERIFY VERIFY_RECOVER UNWRAP DECAPSULATE
            DEACTIVATED | DECRYPT VERIFY VERIFY_RECOVER UNWRAP DECAPSULATE
            COMPROMISED | DECRYPT VERIFY VERIFY_RECOVER UNWRAP DECAPSULATE
            DESTROYED   | ''
            """)
    void permitsOnlyTheProcessingOfProtectedDataUnlessActive(KeyState state, String operations) {
        assertThat(Arrays.stream(Operation.values())
                        .filter(state::permits)
                        .map(Enum::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(operations);
        assertThat(Operation.values()).allMatch(KeyState.ACTIVE::permits);
    }

    @ParameterizedTest
    @CsvSource({
        "ACTIVE, PRE_ACTIVE, DEACTIVATED",
        "SUSPENDED, PRE_ACTIVE, DEACTIVATED",
        "DEACTIVATED, DEACTIVATED, DEACTIVATED",
        "COMPROMISED, COMPROMISED, COMPROMISED"
    })
    void combinesTheRecordedStateWithTheDates(KeyState recorded, KeyState before, KeyState after) {
        KeyValidity validity = KeyValidity.of(recorded(recorded).overlay(KEY, DATED));

        assertThat(LongStream.of(START - 1, START, END - 1, END).mapToObj(validity::stateAt))
                .containsExactly(before, recorded, recorded, after);
        assertThat(checkDecryption(validity, Mechanism.AES_CBC, START - 1)).isPresent();
        assertThat(checkDecryption(validity, Mechanism.AES_CBC, END)).isEmpty();
    }

    private static Optional<KeyRule> checkDecryption(KeyValidity validity, Mechanism mechanism, long millis) {
        UseEffects effects = UseTable.effects(DATED, Operation.DECRYPT, mechanism, None.NONE, 0);
        return validity.verdict(DATED, Operation.DECRYPT, effects, millis);
    }

    @Test
    void restrictsNeitherKeysWithoutDatesNorCertificates() {
        assertThat(KeyValidity.of(key("", ""))).isEqualTo(KeyValidity.UNRESTRICTED);
        assertThat(KeyValidity.of(DATED.toBuilder().put(ObjectClass.CERTIFICATE).build()))
                .isEqualTo(KeyValidity.UNRESTRICTED);
    }

    @Test
    void allowsRawRsaDecryptionOnlyWhileActive() {
        KeyValidity validity = KeyValidity.of(DATED);

        assertThat(checkDecryption(validity, Mechanism.RSA_X_509, START)).isEmpty();
        assertThat(checkDecryption(validity, Mechanism.RSA_X_509, END)).contains(KeyRule.KEY_DEACTIVATED);
    }

    @Test
    void startsEarlyAndEndsAsScheduled() {
        long early = START - Duration.ofDays(3).toMillis();
        KeyStates states = KeyStates.EMPTY
                .with(List.of(KEY), change(KeyState.ACTIVE, early), StateChange.Effect.EARLY_START)
                .with(List.of(KEY), change(KeyState.DEACTIVATED, START + 7), StateChange.Effect.SCHEDULED_END)
                .with(List.of(KEY), change(KeyState.DEACTIVATED, START + 8), StateChange.Effect.SCHEDULED_END);

        assertThat(KeyValidity.of(states.overlay(KEY, DATED)))
                .isEqualTo(new KeyValidity(KeyState.ACTIVE, early, START + 7));
    }

    @ParameterizedTest
    @EnumSource
    void neverRevivesACompromisedKey(StateChange.Effect effect) {
        KeyStates states = recorded(KeyState.COMPROMISED).with(List.of(KEY), change(KeyState.ACTIVE, 2), effect);

        assertThat(states.of(KEY).state()).isEqualTo(KeyState.COMPROMISED);
    }

    @ParameterizedTest
    @CsvSource({
        "20300110, 20300228, true",
        "20300111, 20300227, true",
        "20300109, 20300228, false",
        "20300110, 20300301, false",
        "'', 20300228, false",
        "20300110, '', false"
    })
    void letsApplicationsOnlyShortenTheActivePeriod(String start, String end, boolean isAllowed) {
        assertThat(KeyDates.checkChange(DATED, key(start, end)).isEmpty()).isEqualTo(isAllowed);
    }

    @Test
    void keepsTheRecordOfEveryDestroyedKeyThatWasCopiedAndOfTheLatestOthers() {
        KeyLifecycles keys = KeyLifecycles.EMPTY;
        for (int number = 1; number <= 40_000; number++) {
            ObjectHandle key = ObjectHandle.ofToken(number);
            keys = (number % 2 == 1 ? keys.with(keys.duplicates().with(key, false)) : keys)
                    .with(keys.states()
                            .with(List.of(key), change(KeyState.COMPROMISED, 1), StateChange.Effect.IMMEDIATE))
                    .without(key);
        }

        assertThat(keys.states().records().size()).isEqualTo(20_000 + KeyStates.MAX_DESTROYED);
        assertThat(keys.states().of(ObjectHandle.ofToken(40_000)).state()).isEqualTo(KeyState.COMPROMISED);
        assertThat(keys.states().of(ObjectHandle.ofToken(1)).state()).isEqualTo(KeyState.COMPROMISED);
        assertThat(keys.states().of(ObjectHandle.ofToken(2))).isEqualTo(StateRecord.NONE);
    }
}
