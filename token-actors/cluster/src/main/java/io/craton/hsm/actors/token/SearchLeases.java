package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.leader.Timers;
import io.craton.hsm.core.lease.SearchCache;
import io.craton.hsm.core.lease.SearchLedger;
import io.craton.hsm.core.lease.SearchTopics;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The search leases of one token in one term. Connects the {@link SearchLedger} to the token's objects and to the
 * actor's clock. Owned by the token actor; not thread-safe.
 */
final class SearchLeases {
    /** The timer runs only while a change is held back. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** The heap for one topic in the ledger. */
    private static final int TOPIC_BYTES = 80;

    private final SearchLedger ledger;
    private final MemoryBudget.Charge charge;
    private final ObjectVault vault;
    private final Timers timers;
    private boolean isTicking;

    SearchLeases(TokenEnvironment environment, SlotId slot, Tenure tenure, ObjectVault vault, Mailbox mailbox) {
        this.ledger = new SearchLedger(
                tenure.term(),
                tenure.sinceNanos(),
                tenure.isRestart(),
                (node, it) ->
                        environment.edges().apply(node).tell(new EdgeMessage.Invalidate(slot, it, mailbox.self())));
        this.charge = environment.memory().forSearches(slot);
        this.vault = vault;
        this.timers = mailbox;
    }

    /** See {@link SearchLedger#mayGrant}. */
    boolean mayGrant(TokenMessage.LeaseSearch it) {
        return ledger.mayGrant(SearchTopics.ofSearch(it.application(), it.wanted()));
    }

    /** The reply to a search that found {@code objects} in the current state. Only a complete result that does not expire is cached. */
    TokenReply grant(
            TokenMessage.LeaseSearch it, List<ObjectHandle> objects, boolean isConfirmed, BooleanSupplier expires) {
        boolean isCached = it.wantsToCache()
                && objects.size() < it.limit()
                && objects.size() <= SearchCache.MAX_OBJECTS
                && !expires.getAsBoolean();
        List<Long> topics = isCached ? SearchTopics.ofSearch(it.application(), it.wanted()) : List.of();
        boolean hasRoom = charge.tryResize((long) (ledger.topics() + topics.size()) * TOPIC_BYTES);
        return new TokenReply.LeasedSearch(
                objects, ledger.grant(it.node(), isConfirmed, hasRoom ? topics : List.of(), System.nanoTime()));
    }

    /** Whether the events may be written now. If not, {@code again} runs when their change should be decided again. */
    boolean admits(List<AppliedEvent> events, Runnable again) {
        boolean admitted = ledger.admits(() -> topics(events), again, System.nanoTime());
        keepTicking();
        return admitted;
    }

    private Set<Long> topics(List<AppliedEvent> events) {
        Set<Long> topics = new HashSet<>();
        TokenState state = events.getFirst().before();
        for (AppliedEvent it : events) {
            topics.addAll(SearchTopics.ofChange(
                    it.before(), it.event(), it.after(), object -> vault.attributes(object, state)));
        }
        return topics;
    }

    /** See {@link SearchLedger#afterHeldChanges}. */
    void afterHeldChanges(Runnable action) {
        ledger.afterHeldChanges(action);
    }

    /** All admitted events are committed. */
    void written() {
        ledger.written();
    }

    void confirmed(TokenMessage.ConfirmInvalidation it) {
        ledger.confirmed(it.node(), it.term(), it.version());
        release();
    }

    /** Resumes the changes that no longer have to wait. */
    private void release() {
        ledger.release(System.nanoTime());
        keepTicking();
    }

    void close() {
        charge.close();
    }

    private void keepTicking() {
        if (ledger.holdsChanges() && !isTicking) {
            isTicking = true;
            timers.schedule(TICK, () -> {
                isTicking = false;
                release();
            });
        }
    }
}
