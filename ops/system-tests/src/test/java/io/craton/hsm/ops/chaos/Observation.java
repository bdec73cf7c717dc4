package io.craton.hsm.ops.chaos;

import java.util.Locale;

/**
 * One client call on a label, as the client observed it. Times are nanoseconds on a common clock: {@link System#nanoTime} is CLOCK_MONOTONIC.
 *
 * @param value the value written or read; for FIND, the number of keys found
 */
record Observation(long start, long end, Act act, String label, long value, Result result) {
    enum Act {
        CREATE,
        FIND,
        GET,
        SET,
        SIGN,
        DESTROY,
        /** An object was created; the value is its number. */
        NUMBER,
        /** A one-time key has signed; the value is a hash of its signature. */
        LEAF,
        LOGIN,
        LOGOUT,
        /** A wrong PIN was checked. */
        TRY,
        /** Whether the application is logged in: 1 or 0; 2 when its session is gone. */
        STATE,
        /** How close the PIN is to being locked: 0 to 3. */
        STANDING;

        /** The initial state of a label with this kind of call. */
        ReplicatedState start() {
            return switch (this) {
                case CREATE, FIND, GET, SET, SIGN, DESTROY -> KeyState.START;
                case NUMBER -> CounterState.START;
                case LEAF -> LeafState.START;
                case LOGIN, LOGOUT, TRY, STATE, STANDING -> LoginState.START;
            };
        }

        boolean changes() {
            return switch (this) {
                case CREATE, SET, DESTROY, NUMBER, LOGIN, LOGOUT, TRY -> true;
                case FIND, GET, SIGN, LEAF, STATE, STANDING -> false;
            };
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Result {
        OK,
        /** The cluster reported that the key does not exist. */
        ABSENT,
        /** An error after which the call may or may not take effect. */
        UNKNOWN
    }

    /** Parses an output line of {@code p11_chaos}. */
    static Observation parse(String line) {
        String[] words = line.split(" ");
        if (words.length != 6) {
            throw new IllegalArgumentException("not a line of p11_chaos: " + line);
        }
        Result result = switch (words[5]) {
            case "ok" -> Result.OK;
            case "absent" -> Result.ABSENT;
            default -> Result.UNKNOWN;
        };
        return new Observation(
                Long.parseLong(words[0]),
                Long.parseLong(words[1]),
                Act.valueOf(words[2].toUpperCase(Locale.ROOT)),
                words[3],
                Long.parseUnsignedLong(words[4]),
                result);
    }

    /** The time by which the call has taken effect. Unbounded if the result is unknown. */
    long over() {
        return result == Result.UNKNOWN ? Long.MAX_VALUE : end;
    }
}
