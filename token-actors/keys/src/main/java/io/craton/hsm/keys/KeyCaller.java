package io.craton.hsm.keys;

import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import java.util.function.Function;

/**
 * A principal's way into one token. The admin API uses the operator's token session, and adapters for applications use
 * {@link ResidentSessions}. Implementations are thread-safe.
 */
public interface KeyCaller {
    /** The token, and the session if there is one. Without a session, only states and limits can be changed. */
    KeyScope scope();

    /** Runs one request with a new call, which carries the principal, the request number and the deadline. */
    <T> T call(Function<Call, T> request);
}
