package io.craton.hsm.keys.token;

import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SearchPage;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The identity and the session with which the key service calls one token. The admin API has one for each request, and
 * adapters for applications use {@code ResidentSessions}. Implementations are thread-safe.
 */
public interface KeyCaller {
    /** A caller that is not the token's user can change only states and limits. */
    KeyScope scope();

    /** For a request that needs a session. A caller may open it only now, which changes its {@link #scope}. */
    default Optional<SessionHandle> session() {
        return scope().session();
    }

    /** Runs one request with a new call, which carries the principal, the request number and the deadline. */
    <T> T call(Function<Call, T> request);

    /** Present if the caller knows that the token still has this label and device. */
    default Optional<TokenView> knownToken() {
        return Optional.empty();
    }

    /** The result of {@code lookUp}, or an earlier one that no change has altered since. */
    default Optional<Key> key(KeySelector selector, Supplier<Optional<Key>> lookUp) {
        return lookUp.get();
    }

    /** As {@link #key}, for the first page of a search. */
    default SearchPage found(String term, Supplier<SearchPage> search) {
        return search.get();
    }
}
