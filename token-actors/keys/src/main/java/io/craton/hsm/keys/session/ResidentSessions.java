package io.craton.hsm.keys.session;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.keys.token.KeyCaller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A pool of logged-in sessions with unattended tokens, for applications that send no PIN. Opening a session and logging
 * in are replicated writes, so a node keeps one session for each application and token, from the first request until it
 * is idle. Applications do not share one, because crypto permits are queued by its owner. Thread-safe.
 */
public final class ResidentSessions {
    /** Creating a token in another slot does not change the stamp of the only token. */
    private static final long RELISTING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Application(String name, long generation) {
        Application(Peer.Named peer) {
            this(peer.name(), peer.generation());
        }
    }

    private record Name(Application application, String token) {}

    /** The first two tokens that the policy showed at that time. */
    private record Granted(List<TokenView> tokens, AccessPolicy policy, long listedNanos) {
        Optional<String> only() {
            return tokens.size() == 1 ? Optional.of(tokens.getFirst().label()) : Optional.empty();
        }
    }

    private final HsmService hsm;
    private final int maxSessions;
    private final Semaphore room;
    private final Map<Application, Granted> grantedTokens = new ConcurrentHashMap<>();
    private final Map<Name, ResidentSession> sessions = new ConcurrentHashMap<>();

    /** One request opens a session, and the others wait for it. */
    private final Map<Name, CountDownLatch> opening = new ConcurrentHashMap<>();

    /**
     * @param hsm the audited service of the node
     * @param maxSessions for all applications and tokens together; each also takes room in its token
     */
    public ResidentSessions(HsmService hsm, int maxSessions) {
        this.hsm = hsm;
        this.maxSessions = maxSessions;
        this.room = new Semaphore(maxSessions);
    }

    int count() {
        return sessions.size();
    }

    /** The labels of the granted tokens, sorted. This asks each of them. */
    public List<String> tokens(Peer.Named application, AccessPolicy policy, long deadlineNanos) {
        return granted(new Principal.Application(application.caller(), policy), deadlineNanos).stream()
                .map(TokenView::label)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The label of the only granted token, usually without a request. A further token that is created or deleted in a
     * granted slot is noticed after one second, and every other change at once.
     */
    public Optional<String> defaultToken(Peer.Named application, AccessPolicy policy, long deadlineNanos) {
        Application name = new Application(application);
        long now = System.nanoTime();
        Granted known = grantedTokens.get(name);
        if (known != null
                && known.policy().equals(policy)
                && (known.only().isEmpty() || isUnchanged(known.tokens().getFirst()))) {
            // One request lists the tokens again, and the others do not wait for it.
            boolean isDue = now - known.listedNanos() >= RELISTING_NANOS
                    && policy.slots().bits().bitCount() > 1;
            if (!isDue || !grantedTokens.replace(name, known, new Granted(known.tokens(), policy, now))) {
                return known.only();
            }
        }
        List<TokenView> tokens = granted(new Principal.Application(application.caller(), policy), deadlineNanos);
        if (tokens.isEmpty()) {
            grantedTokens.remove(name);
            return Optional.empty();
        }
        if (grantedTokens.size() >= maxSessions) {
            grantedTokens.clear();
        }
        Granted listed = new Granted(tokens.stream().limit(2).toList(), policy, now);
        grantedTokens.put(name, listed);
        return listed.only();
    }

    private boolean isUnchanged(TokenView token) {
        return hsm.hasSameToken(token.slot(), token.stamp());
    }

    /**
     * The caller for one request. This logs in without a PIN, so <b>the adapter must have authenticated the
     * application</b> for this request. Blocks at most until the deadline.
     *
     * @param policy the application's present grants and rates
     * @param token the label of the token
     * @param deadlineNanos in terms of {@link System#nanoTime}, for this method and all calls of the caller
     * @throws Refusal NOT_FOUND unless a token with this label is granted, AMBIGUOUS_NAME if several are, CONFLICT if it
     *     is not unattended, and FULL if there is no room for another session
     */
    public KeyCaller caller(Peer.Named application, AccessPolicy policy, String token, long deadlineNanos) {
        Principal principal = new Principal.Application(application.caller(), policy);
        Name name = new Name(new Application(application), token);
        while (true) {
            Optional<ResidentSession> known = stillOpen(name, principal, deadlineNanos);
            if (known.isPresent()) {
                return known.get().caller(principal, deadlineNanos);
            }
            CountDownLatch mine = new CountDownLatch(1);
            CountDownLatch other = opening.putIfAbsent(name, mine);
            if (other != null) {
                await(other, deadlineNanos);
                continue;
            }
            try {
                ResidentSession opened = sessions.get(name);
                return (opened == null ? open(name, application, principal, deadlineNanos) : opened)
                        .caller(principal, deadlineNanos);
            } finally {
                opening.remove(name);
                mine.countDown();
            }
        }
    }

    /**
     * Closes the sessions that have had no call for this long. The owner calls it regularly, and with zero after its
     * last request. A request that starts at the same moment may be refused as UNAVAILABLE.
     */
    public void closeIdle(Duration idle) {
        sessions.forEach((name, session) -> {
            if (session.isIdle(idle)) {
                close(name, session);
            }
        });
    }

    private Optional<ResidentSession> stillOpen(Name name, Principal principal, long deadlineNanos) {
        ResidentSession session = sessions.get(name);
        if (session == null || session.isOpen(principal, deadlineNanos)) {
            return Optional.ofNullable(session);
        }
        close(name, session);
        return Optional.empty();
    }

    private ResidentSession open(Name name, Peer.Named application, Principal principal, long deadlineNanos) {
        TokenView token = labelled(name.token(), principal, deadlineNanos);
        if (!room.tryAcquire()) {
            throw Refusal.of(Fault.SESSION_COUNT, "This node has no room for another session. Try again later.");
        }
        try {
            ResidentSession session = new ResidentSession(hsm, application, principal, token, deadlineNanos);
            sessions.put(name, session);
            return session;
        } catch (RuntimeException e) {
            room.release();
            throw e;
        }
    }

    private List<TokenView> granted(Principal principal, long deadlineNanos) {
        return Refusal.valueOf(hsm.ask(Call.withoutSession(principal, deadlineNanos), new HsmRequest.ListTokens()))
                .stream()
                .filter(TokenView::initialized)
                .toList();
    }

    /** The list has only the granted tokens, so the others cannot be told from missing ones. */
    private TokenView labelled(String label, Principal principal, long deadlineNanos) {
        List<TokenView> tokens = granted(principal, deadlineNanos).stream()
                .filter(token -> token.label().equals(label))
                .toList();
        String quoted = Wording.quote(Printable.shortened(label));
        if (tokens.size() > 1) {
            throw new Refusal(ProblemKind.AMBIGUOUS_NAME, "Several tokens have the label " + quoted + ".");
        }
        if (tokens.isEmpty()) {
            RequestTrace.noteMissingToken(Printable.shortened(label));
            throw Refusal.of(
                    Fault.SLOT_ID_INVALID,
                    "There is no token " + quoted + " for this application. Check the label and the grants.");
        }
        return tokens.getFirst();
    }

    private void close(Name name, ResidentSession session) {
        if (sessions.remove(name, session)) {
            room.release();
            session.end();
        }
    }

    private static void await(CountDownLatch opened, long deadlineNanos) {
        try {
            if (opened.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Refusal.of(Fault.DEVICE_ERROR);
    }
}
