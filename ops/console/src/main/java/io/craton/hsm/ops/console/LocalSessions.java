package io.craton.hsm.ops.console;

import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.core.Octets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.CsrfGuard;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * This node's console state for each sign-in, keyed by token hash. An entry does not authenticate anyone; the cluster's
 * sign-in state does. Thread-safe.
 */
final class LocalSessions {
    /** Beyond this size, the least recently used entry is evicted. */
    static final int MAX = 256;

    private final Map<Octets, ConsoleSession> sessions = new LinkedHashMap<>(64, 0.75f, true);
    private final Consumer<ConsoleSession> onRemoval;

    /** @param onRemoval called for each session that is evicted or ended */
    LocalSessions(Consumer<ConsoleSession> onRemoval) {
        this.onRemoval = onRemoval;
    }

    /**
     * Returns the session for {@code token}, creating it if necessary. {@code owner} has just authenticated with the
     * token.
     */
    ConsoleSession of(SessionToken token, RouteCaller.Caller owner) {
        List<ConsoleSession> surplus = new ArrayList<>();
        ConsoleSession session;
        synchronized (this) {
            session = sessions.computeIfAbsent(
                    token.hash(), _ -> new ConsoleSession(owner, CsrfGuard.tokenOf(token.text())));
            Iterator<ConsoleSession> eldest = sessions.values().iterator();
            for (int over = sessions.size() - MAX; over > 0; over--) {
                surplus.add(eldest.next());
                eldest.remove();
            }
        }
        surplus.forEach(onRemoval);
        return session;
    }

    /** Returns the existing session for {@code token}. */
    synchronized Optional<ConsoleSession> find(SessionToken token) {
        return Optional.ofNullable(sessions.get(token.hash()));
    }

    /** Removes the session of a sign-in that has ended. */
    void end(Octets tokenHash) {
        Optional<ConsoleSession> ended;
        synchronized (this) {
            ended = Optional.ofNullable(sessions.remove(tokenHash));
        }
        ended.ifPresent(onRemoval);
    }

    /** The sign-ins with an open token, which must be closed when the sign-in ends. Closes those that have expired. */
    synchronized Set<Octets> withTokens() {
        Set<Octets> found = new HashSet<>();
        sessions.forEach((hash, session) -> {
            if (session.token(System.nanoTime()).isPresent()) {
                found.add(hash);
            }
        });
        return found;
    }
}
