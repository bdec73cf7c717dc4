package io.craton.hsm.crypto;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** The states of the module and their allowed transitions (FIPS 140-3; ISO/IEC 19790, section 7.11.4). */
public enum ModuleState {
    POWER_OFF,
    POWER_ON,
    /** Self-tests are running; no service is available. */
    SELF_TEST,
    /** Serves the node and its operators, but not applications. */
    CRYPTO_OFFICER,
    /** Also serves applications. */
    USER,
    /** A self-test has failed; only status queries are answered. */
    ERROR,
    /** Keys are being wiped. */
    ZEROIZATION;

    private static final Transitions TRANSITIONS = new Transitions(Map.of(
            POWER_OFF, Set.of(POWER_ON),
            POWER_ON, Set.of(SELF_TEST),
            SELF_TEST, Set.of(CRYPTO_OFFICER, ERROR),
            CRYPTO_OFFICER, Set.of(USER, ERROR, ZEROIZATION),
            USER, Set.of(CRYPTO_OFFICER, ERROR, ZEROIZATION),
            ERROR, Set.of(ZEROIZATION, POWER_OFF),
            ZEROIZATION, Set.of(POWER_OFF)));

    public boolean mayBecome(ModuleState next) {
        return TRANSITIONS.from(this).contains(next);
    }

    /** Whether cryptographic services are available. */
    public boolean isOperational() {
        return this == CRYPTO_OFFICER || this == USER;
    }

    /**
     * Descriptions of the rules that the transition table satisfies. A table that breaks one fails class
     * initialisation.
     */
    public static List<String> rules() {
        return Transitions.RULES.stream().map(Rule::text).toList();
    }

    /** @param violation describes a state that breaks the rule */
    private record Rule(
            String text, String violation, BiPredicate<Map<ModuleState, Set<ModuleState>>, ModuleState> test) {}

    /** A transition table. The constructor rejects a table that breaks a rule. */
    record Transitions(Map<ModuleState, Set<ModuleState>> next) {
        private static final List<Rule> RULES = List.of(
                new Rule("every state has a list of allowed next states", "is missing", Map::containsKey),
                new Rule(
                        "every state can be reached from POWER_OFF",
                        "cannot be reached",
                        (next, state) -> reachable(next, POWER_OFF).contains(state)),
                new Rule(
                        "every state leads back to POWER_OFF",
                        "cannot reach POWER_OFF",
                        (next, state) -> reachable(next, state).contains(POWER_OFF)),
                new Rule(
                        "an operational module must wipe its keys before it powers off",
                        "ends without zeroization",
                        (next, state) ->
                                !state.isOperational() || !after(next, state).contains(POWER_OFF)),
                new Rule(
                        "POWER_ON is always followed by SELF_TEST",
                        "skips the self-tests",
                        (next, state) -> state != POWER_ON || after(next, state).equals(Set.of(SELF_TEST))),
                new Rule(
                        "no transition leads from ERROR to an operational state",
                        "leads to an operational state",
                        (next, state) ->
                                state != ERROR || Set.of(ZEROIZATION, POWER_OFF).containsAll(after(next, state))));

        /** @throws IllegalArgumentException with the state and the violation */
        Transitions {
            next = Map.copyOf(next);
            for (ModuleState state : values()) {
                for (Rule rule : RULES) {
                    if (!rule.test().test(next, state)) {
                        throw new IllegalArgumentException(state + " " + rule.violation());
                    }
                }
            }
        }

        /** The states that are reachable in one or more steps. */
        private static Set<ModuleState> reachable(Map<ModuleState, Set<ModuleState>> next, ModuleState from) {
            Set<ModuleState> found = EnumSet.noneOf(ModuleState.class);
            Set<ModuleState> latest = after(next, from);
            while (found.addAll(latest)) {
                Set<ModuleState> further = EnumSet.noneOf(ModuleState.class);
                latest.forEach(state -> further.addAll(after(next, state)));
                latest = further;
            }
            return found;
        }

        private static Set<ModuleState> after(Map<ModuleState, Set<ModuleState>> next, ModuleState state) {
            return next.getOrDefault(state, Set.of());
        }

        Set<ModuleState> from(ModuleState state) {
            return after(next, state);
        }
    }
}
