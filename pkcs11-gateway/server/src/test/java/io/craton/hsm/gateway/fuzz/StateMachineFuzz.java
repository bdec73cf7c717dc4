package io.craton.hsm.gateway.fuzz;

import io.craton.hsm.core.codec.SessionStateCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.session.SessionWalk;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.TokenWalk;

/** Runs fuzzer-chosen commands on a token and a session, and checks the invariants after each. */
public final class StateMachineFuzz {
    private static final int MAX_COMMANDS = 200;

    private StateMachineFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        int length = 1 + Math.min(input.length, MAX_COMMANDS);
        InputNumbers numbers = new InputNumbers(input);
        if (numbers.nextBoolean()) {
            for (TokenWalk.Step step : TokenWalk.of(numbers, length)) {
                check(step);
            }
        } else {
            for (SessionState state : SessionWalk.of(numbers, length).states()) {
                require(
                        SessionStateCodec.decode(SessionStateCodec.encode(state))
                                .equals(state),
                        "reads back",
                        state);
            }
        }
    }

    private static void check(TokenWalk.Step step) {
        TokenState after = step.after();
        require(TokenStateCodec.decode(TokenStateCodec.encode(after)).equals(after), "reads back", after);
        require(
                KeyMachine.decide(step.before(), step.command(), ObjectReader.NONE)
                        .equals(step.decision()),
                "decides alike",
                step);
        require(after.loginKey().isPresent() == after.somebodyIsLoggedIn(), "the login key is there for a login", step);
        require(after.stamp() >= step.before().stamp(), "the stamp never falls", step);
        require(after.objectCounter() >= step.before().objectCounter(), "no handle is given twice", step);
    }

    private static void require(boolean holds, String what, Object where) {
        if (!holds) {
            throw new AssertionError("not so: " + what + ": " + where);
        }
    }
}
