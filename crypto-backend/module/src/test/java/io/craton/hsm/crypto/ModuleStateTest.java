package io.craton.hsm.crypto;

import static io.craton.hsm.crypto.ModuleState.CRYPTO_OFFICER;
import static io.craton.hsm.crypto.ModuleState.ERROR;
import static io.craton.hsm.crypto.ModuleState.POWER_OFF;
import static io.craton.hsm.crypto.ModuleState.POWER_ON;
import static io.craton.hsm.crypto.ModuleState.SELF_TEST;
import static io.craton.hsm.crypto.ModuleState.USER;
import static io.craton.hsm.crypto.ModuleState.ZEROIZATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.crypto.ModuleState.Transitions;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ModuleStateTest {
    private static final Map<ModuleState, Set<ModuleState>> TABLE = Map.of(
            POWER_OFF, Set.of(POWER_ON),
            POWER_ON, Set.of(SELF_TEST),
            SELF_TEST, Set.of(CRYPTO_OFFICER, ERROR),
            CRYPTO_OFFICER, Set.of(USER, ERROR, ZEROIZATION),
            USER, Set.of(CRYPTO_OFFICER, ERROR, ZEROIZATION),
            ERROR, Set.of(ZEROIZATION, POWER_OFF),
            ZEROIZATION, Set.of(POWER_OFF));

    @ParameterizedTest
    @EnumSource
    void transitionsOnlyAsTheTableSpecifies(ModuleState state) {
        assertThat(Arrays.stream(ModuleState.values()).filter(state::mayBecome))
                .containsExactlyInAnyOrderElementsOf(TABLE.getOrDefault(state, Set.of()));
    }

    static List<Arguments> mistakes() {
        return List.of(
                Arguments.of(POWER_ON, Set.of(SELF_TEST, USER), "POWER_ON skips the self-tests"),
                Arguments.of(ERROR, Set.of(POWER_OFF, SELF_TEST), "ERROR leads to an operational state"),
                Arguments.of(USER, Set.of(ZEROIZATION, POWER_OFF), "USER ends without zeroization"),
                Arguments.of(CRYPTO_OFFICER, Set.of(USER, POWER_OFF), "CRYPTO_OFFICER ends without zeroization"),
                Arguments.of(CRYPTO_OFFICER, Set.of(ZEROIZATION), "USER cannot be reached"),
                Arguments.of(ZEROIZATION, Set.of(), "cannot reach POWER_OFF"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void refusesATableThatBreaksARule(ModuleState state, Set<ModuleState> next, String problem) {
        Map<ModuleState, Set<ModuleState>> table = new EnumMap<>(TABLE);
        table.put(state, next);
        assertThatThrownBy(() -> new Transitions(table))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void refusesATableThatLacksAState() {
        Map<ModuleState, Set<ModuleState>> table = new EnumMap<>(TABLE);
        table.remove(USER);
        assertThatThrownBy(() -> new Transitions(table)).hasMessage("USER is missing");
    }
}
