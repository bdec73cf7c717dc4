package io.craton.hsm.ops.route;

import io.craton.hsm.actors.agreed.OutcomeCheck;
import io.craton.hsm.core.audit.AuditEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out in the background what became of changes with an {@link UnknownOutcome}. Thread-safe. */
final class LateOutcomes {
    /** The audit result of a change that has turned out not to be made. */
    static final String NOT_MADE = "NOT_MADE";

    /** Each check reads from a leader, so an outage must not leave any number of them behind. */
    static final int MAX_FOLLOWED = 32;

    private static final Logger LOG = LoggerFactory.getLogger(LateOutcomes.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_CHECKS = 900;

    /** A slow leader can still commit a change that it has received. It gets a minute. */
    private static final int CHECKS_UNTIL_NOT_MADE = 30;

    private final Semaphore room = new Semaphore(MAX_FOLLOWED);
    private final Duration interval;

    LateOutcomes() {
        this(INTERVAL);
    }

    LateOutcomes(Duration interval) {
        this.interval = interval;
    }

    /**
     * Starts following a change.
     *
     * @param record writes the audit record with the given result, and returns whether it could
     * @return false if too many are being followed
     */
    boolean follow(String requestId, OutcomeCheck check, Predicate<String> record) {
        if (!room.tryAcquire()) {
            LOG.warn("the outcome of request {} stays unknown: too many others are being checked", requestId);
            return false;
        }
        Thread.ofVirtual().name("craton-late-outcome").start(() -> {
            try {
                if (result(check).filter(record).isEmpty()) {
                    LOG.warn("the outcome of request {} stays unknown in the audit log", requestId);
                }
            } catch (InterruptedException | RuntimeException e) {
                LOG.warn("the outcome of request {} stays unknown: {}", requestId, e.toString());
            } finally {
                room.release();
            }
        });
        return true;
    }

    private Optional<String> result(OutcomeCheck check) throws InterruptedException {
        int absent = 0;
        for (int i = 0; i < MAX_CHECKS; i++) {
            Optional<Boolean> isMade = check.isMade();
            if (isMade.orElse(false)) {
                return Optional.of(AuditEntry.SUCCESS);
            }
            absent = isMade.isPresent() ? absent + 1 : 0;
            if (absent == CHECKS_UNTIL_NOT_MADE) {
                return Optional.of(NOT_MADE);
            }
            Thread.sleep(interval);
        }
        return Optional.empty();
    }
}
