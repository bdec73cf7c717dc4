package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.edge.session.EdgeToken;
import io.craton.hsm.actors.edge.session.Residencies;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.LeaseDurations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this node's leases on the tokens that have sessions here. Releases the others, so that changes need not wait
 * for them if this node fails. Thread-safe.
 */
final class LeaseKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);

    /** How long a stopping node tries to release its leases. If that fails, changes wait until the leases expire. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofMillis(500);

    /** For each token. More would only add to the load of a leader that is this slow. */
    private static final int MAX_PENDING_RENEWALS = 2;

    private final TokenClient tokens;
    private final Residencies residencies;
    private final List<EdgeToken> held;
    private final String self;
    private final String incarnation;
    private final Map<SlotId, Semaphore> renewals = new ConcurrentHashMap<>();
    private volatile boolean closed;

    LeaseKeeper(TokenClient tokens, Residencies residencies, List<EdgeToken> held, String self, String incarnation) {
        this.tokens = tokens;
        this.residencies = residencies;
        this.held = held;
        this.self = self;
        this.incarnation = incarnation;
    }

    /** Call every {@link LeaseDurations#RENEWAL}. */
    void renewOrRelease() {
        if (closed) {
            return;
        }
        Set<SlotId> inUse = residencies.slotsInUse();
        for (EdgeToken token : held) {
            if (inUse.contains(token.slot())) {
                renew(token);
            } else if (token.isLeased()) {
                EdgeToken.Grant grant = token.giveBack();
                var _ = giveBack(token.slot(), grant.term(), grant.number(), LeaseDurations.RENEWAL);
            }
        }
    }

    /** A late reply still extends the lease, so a busy leader does not stop the signers. */
    private void renew(EdgeToken token) {
        Semaphore pending = renewals.computeIfAbsent(token.slot(), _ -> new Semaphore(MAX_PENDING_RENEWALS));
        if (!pending.tryAcquire()) {
            return;
        }
        long asked = System.nanoTime();
        var _ = ask(token, LeaseDurations.DURATION).whenComplete((reply, failure) -> {
            pending.release();
            if (reply instanceof Outcome.Done<TokenReply.Renewed>(var renewed)) {
                token.renewed(renewed, asked);
            } else if (failure != null) {
                LOG.debug(
                        "the lease of slot {} was not renewed: {}", token.slot().value(), failure.toString());
            }
        });
    }

    private CompletionStage<Outcome<TokenReply.Renewed>> ask(EdgeToken token, Duration timeout) {
        return tokens.askLater(
                token.slot(),
                System.nanoTime() + timeout.toNanos(),
                replyTo -> new TokenMessage.RenewLease(self, incarnation, token.stamp(), replyTo));
    }

    private CompletionStage<Outcome<TokenReply.Answer>> giveBack(SlotId slot, long term, long grant, Duration timeout) {
        return tokens.askLater(
                slot,
                System.nanoTime() + timeout.toNanos(),
                replyTo -> new TokenMessage.GiveBackLease(self, term, grant, replyTo));
    }

    /**
     * Wipes all keys, stops taking leases and releases them at the leaders. A new leader does not know this node yet,
     * so a lease is requested first and then released.
     */
    CompletableFuture<?> release() {
        closed = true;
        held.forEach(EdgeToken::close);
        List<SlotId> used = tokens.slotsKnownHere();
        return CompletableFuture.allOf(held.stream()
                .filter(token -> used.contains(token.slot()))
                .map(this::release)
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> release(EdgeToken token) {
        return ask(token, RELEASE_TIMEOUT)
                .thenCompose(reply -> reply instanceof Outcome.Done<TokenReply.Renewed>(var lease)
                        ? giveBack(token.slot(), lease.term(), lease.grant(), RELEASE_TIMEOUT)
                        : CompletableFuture.completedStage(reply.asRefusal()))
                .toCompletableFuture();
    }
}
