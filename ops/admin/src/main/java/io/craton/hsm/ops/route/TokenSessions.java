package io.craton.hsm.ops.route;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The token sessions that operators have opened on this node. A session expires after ten idle minutes, and after eight
 * hours at the latest. Thread-safe.
 */
public final class TokenSessions implements AutoCloseable {
    public static final Duration IDLE = Duration.ofMinutes(10);
    static final Duration LONGEST = Duration.ofHours(8);
    static final int MAX_OPEN = 64;
    public static final int MAX_OPEN_PER_OPERATOR = 8;

    private static final Logger LOG = LoggerFactory.getLogger(TokenSessions.class);
    private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(15);
    private static final Duration LEAVE = Duration.ofSeconds(5);
    private static final int ID_BYTES = 16;

    private final NodeAccess access;
    private final SecureRandom random = ModuleRandom.secure();
    private final Map<String, TokenSession> open = new ConcurrentHashMap<>();
    private final ScheduledExecutorService expiryTimer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-token-sessions").factory());

    public TokenSessions(NodeAccess access) {
        this.access = access;
        var _ = expiryTimer.scheduleWithFixedDelay(
                () -> closeExpired(System.nanoTime()),
                EXPIRY_INTERVAL.toMillis(),
                EXPIRY_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    public String newId() {
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    /** Adds a session, unless its owner or this node has reached the limit. */
    public synchronized boolean add(TokenSession session) {
        if (!hasRoom(session.owner())) {
            return false;
        }
        open.put(session.id(), session);
        return true;
    }

    /** Whether {@code operator} can open another session. */
    public synchronized boolean hasRoom(OperatorId operator) {
        return open.size() < MAX_OPEN
                && open.values().stream()
                                .filter(session -> session.owner().equals(operator))
                                .count()
                        < MAX_OPEN_PER_OPERATOR;
    }

    /** @throws Refusal NOT_FOUND if the session has ended, or belongs to another operator */
    public TokenSession require(String id, OperatorId operator) {
        return Optional.ofNullable(open.get(id))
                .filter(session -> session.owner().equals(operator))
                .filter(session -> !session.isOver(System.nanoTime(), IDLE.toNanos(), LONGEST.toNanos()))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        "There is no such token session on this node, or it belongs to another operator."));
    }

    public void end(TokenSession session) {
        if (open.remove(session.id(), session)) {
            session.leave(access, System.nanoTime() + LEAVE.toNanos());
        }
    }

    public void closeExpired(long nowNanos) {
        for (TokenSession session : open.values()) {
            if (session.isOver(nowNanos, IDLE.toNanos(), LONGEST.toNanos())) {
                try {
                    end(session);
                } catch (RuntimeException e) {
                    LOG.warn("failed to close a token session: {}", e.toString());
                }
            }
        }
    }

    /** Stops the expiry timer. The tokens close the sessions when this node leaves the cluster. */
    @Override
    public void close() {
        expiryTimer.shutdownNow();
    }
}
