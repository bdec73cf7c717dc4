package io.craton.hsm.actors.token;

import io.craton.hsm.actors.time.RunHistory;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ResidencyName;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds applications whose nodes have been silent for so long that their sessions are abandoned. Until then, an
 * application that lost its node keeps its sessions. Also finds a restore whose node has ended.
 * Owned by the token actor; not thread-safe.
 */
final class OrphanDetector {
    /** How long a session outlives its node if its application does not connect to another. */
    static final Duration TIMEOUT = Duration.ofMinutes(15);

    /**
     * How long a new leader delays detaching applications. If an application moved while there was no leader, its
     * attach from the new node must be processed before the detach from the old one. Both are resent at least every
     * second.
     */
    static final Duration ARRIVALS = Duration.ofSeconds(3);

    /** How long a new leader waits before it believes that a node has been gone for longer than its own term. */
    static final Duration NEW_LEADER = RunHistory.INTERVAL.multipliedBy(3);

    private final RunHistory runs;
    private final long sinceNanos;
    private final Map<String, Long> heardNanos = new HashMap<>();
    private long restoreStepNanos;

    OrphanDetector(long sinceNanos, RunHistory runs) {
        this.runs = runs;
        this.restoreStepNanos = sinceNanos;
        this.sinceNanos = sinceNanos;
    }

    /** Records that a node's process is alive. */
    void heard(String incarnation, long nowNanos) {
        heardNanos.put(incarnation, nowNanos);
    }

    /** Whether applications that moved before this leader was elected may still be attaching. */
    boolean awaitsArrivals(long nowNanos) {
        return nowNanos - sinceNanos < ARRIVALS.toNanos();
    }

    /** The applications to detach now. */
    List<TokenCommand.Detach> detachments(TokenState state, long nowNanos) {
        List<TokenCommand.Detach> due = new ArrayList<>();
        for (Map.Entry<ApplicationId, ApplicationState> entry :
                state.applications().entrySet()) {
            for (String residency : entry.getValue().nodes()) {
                if (silenceNanos(ResidencyName.run(residency), nowNanos) > TIMEOUT.toNanos()) {
                    due.add(new TokenCommand.Detach(entry.getKey(), residency));
                }
            }
        }
        return due;
    }

    /** The silence of a node that was gone before this leader's term does not start again with the term. */
    private long silenceNanos(String run, long nowNanos) {
        Long heard = heardNanos.get(run);
        if (heard != null) {
            return nowNanos - heard;
        }
        long term = nowNanos - sinceNanos;
        return term < NEW_LEADER.toNanos() ? term : Math.max(term, nowNanos - runs.lastAliveNanos(run, nowNanos));
    }

    void restoreContinued(long nowNanos) {
        restoreStepNanos = nowNanos;
    }

    /** Cancels an abandoned restore. Its objects are invisible, but take space from the other tokens. */
    List<TokenEvent> cancellations(TokenState state, long nowNanos) {
        return state.initialization().stream()
                .filter(_ -> state.occupant().isEmpty() && nowNanos - restoreStepNanos > TIMEOUT.toNanos())
                .<TokenEvent>map(it -> new TokenEvent.Restoring(it.request(), new RestoreStep.Cancel()))
                .toList();
    }
}
