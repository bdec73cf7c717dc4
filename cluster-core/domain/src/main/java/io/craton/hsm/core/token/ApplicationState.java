package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * A process that uses the token.
 *
 * @param login the login of the whole application; PKCS#11 logs in processes, not sessions
 * @param isWithoutPin whether the login was made without a PIN, at an unattended token
 * @param nodes the names of its residencies on nodes; the application ends with the last one
 * @param sessions its open sessions, with whether each is read-write
 * @param results the results of its latest changes, by request sequence
 * @param forgottenBelow results below this number were evicted; a late request below it is not executed again
 * @param contextLogins single-use logins, by the number that the application gave each use
 */
public record ApplicationState(
        Optional<Role> login,
        boolean isWithoutPin,
        PSortedSet<String> nodes,
        PMap<SessionHandle, Boolean> sessions,
        PSortedMap<Long, RecordedResult> results,
        long forgottenBelow,
        PSortedMap<Long, ContextLogin> contextLogins) {
    static final ApplicationState NEW = new ApplicationState(
            Optional.empty(), false, TreePSet.empty(), TreePMap.empty(), TreePMap.empty(), 0, TreePMap.empty());

    ApplicationState withLogin(Optional<Role> role, boolean withoutPin) {
        return new ApplicationState(role, withoutPin, nodes, sessions, results, forgottenBelow, TreePMap.empty());
    }

    ApplicationState attachedTo(String node) {
        return new ApplicationState(
                login, isWithoutPin, nodes.plus(node), sessions, results, forgottenBelow, contextLogins);
    }

    ApplicationState detachedFrom(String node) {
        return new ApplicationState(
                login, isWithoutPin, nodes.minus(node), sessions, results, forgottenBelow, contextLogins);
    }

    ApplicationState withSession(SessionHandle session, boolean readWrite) {
        return new ApplicationState(
                login, isWithoutPin, nodes, sessions.plus(session, readWrite), results, forgottenBelow, contextLogins);
    }

    /** Without the session; with the last one gone the login ends too (PKCS#11 3.2, section 5.6.6). */
    ApplicationState withoutSession(SessionHandle session) {
        PMap<SessionHandle, Boolean> left = sessions.minus(session);
        return new ApplicationState(
                left.isEmpty() ? Optional.empty() : login,
                isWithoutPin && !left.isEmpty(),
                nodes,
                left,
                results,
                forgottenBelow,
                contextLogins.minusAll(
                        contextLoginsIn(session).stream().map(Map.Entry::getKey).toList()));
    }

    ApplicationState withoutSessions() {
        return new ApplicationState(
                Optional.empty(), false, nodes, TreePMap.empty(), results, forgottenBelow, TreePMap.empty());
    }

    /**
     * Adds a single-use login. If the session is at its limit, this evicts the oldest spent login, or else the oldest
     * login.
     */
    ApplicationState withContextLogin(long use, ContextLogin added) {
        PSortedMap<Long, ContextLogin> kept = contextLogins.minus(use);
        List<Map.Entry<Long, ContextLogin>> others = contextLoginsIn(added.session());
        if (kept.size() == contextLogins.size() && others.size() >= TokenLimits.MAX_CONTEXT_LOGINS_PER_SESSION) {
            kept = kept.minus(others.stream()
                    .filter(other -> other.getValue().spentOn().isPresent())
                    .findFirst()
                    .orElse(others.getFirst())
                    .getKey());
        }
        return withContextLogins(kept.plus(use, added));
    }

    ApplicationState withLoginSpent(long use, Octets input) {
        ContextLogin login = contextLogins.get(use);
        return login == null ? this : withContextLogins(contextLogins.plus(use, login.spentOn(input)));
    }

    private ApplicationState withContextLogins(PSortedMap<Long, ContextLogin> changed) {
        return new ApplicationState(login, isWithoutPin, nodes, sessions, results, forgottenBelow, changed);
    }

    /** The oldest first. */
    private List<Map.Entry<Long, ContextLogin>> contextLoginsIn(SessionHandle session) {
        return contextLogins.entrySet().stream()
                .filter(login -> login.getValue().session().equals(session))
                .toList();
    }

    /** Stores a result and evicts those that the application has received. */
    ApplicationState withResult(long sequence, long oldestUnanswered, RecordedResult result) {
        PSortedMap<Long, RecordedResult> kept = results.plus(sequence, result);
        long below = Math.max(forgottenBelow, Math.min(oldestUnanswered, sequence));
        while (!kept.isEmpty() && kept.firstKey() < below) {
            kept = kept.minus(kept.firstKey());
        }
        while (kept.size() > TokenLimits.MAX_RESULTS_PER_APPLICATION) {
            below = kept.firstKey() + 1;
            kept = kept.minus(kept.firstKey());
        }
        return new ApplicationState(login, isWithoutPin, nodes, sessions, kept, below, contextLogins);
    }

    /** Whether the result of this request, if it was ever carried out, is no longer known. */
    boolean hasForgotten(long sequence) {
        return sequence < forgottenBelow && !results.containsKey(sequence);
    }

    public boolean hasReadOnlySession() {
        return sessions.containsValue(false);
    }
}
