package io.craton.hsm.ops.console;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Octets;
import io.craton.hsm.listener.HttpsServer;
import io.craton.hsm.ops.console.page.ConsoleResponses;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.console.page.TimeFormat;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletRequest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates console requests by the sign-in token in the cookie, using the cluster's sign-in state and the same
 * checks as the API. When a sign-in ends on any node, its open token on this node is closed. Thread-safe.
 */
final class ConsoleAuthenticator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleAuthenticator.class);
    private static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(15);

    private final SessionGate gate;
    private final NodeAccess node;
    private final LocalSessions sessions;
    private final ScheduledExecutorService cleanup = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-console-sign-ins").factory());

    ConsoleAuthenticator(SessionGate gate, NodeAccess node) {
        this.gate = gate;
        this.node = node;
        this.sessions = new LocalSessions(ConsoleSession::closeToken);
        long every = CLEANUP_INTERVAL.toMillis();
        var _ = cleanup.scheduleWithFixedDelay(this::closeEndedSessions, every, every, TimeUnit.MILLISECONDS);
    }

    /** Returns empty if the browser is not signed in. */
    Optional<SignedInRequest> authenticate(Context context, boolean keepsAlive) {
        Optional<SessionToken> presented = Cookies.SESSION.token(context);
        if (presented.isEmpty()) {
            return Optional.empty();
        }
        try (SessionToken token = presented.get()) {
            Optional<SignedInRequest> known = authenticate(token, chain(context.req()), context.ip(), keepsAlive);
            known.ifPresent(_ -> HttpsServer.client(context).identified());
            return known.map(request ->
                    request.with(Cookies.ZONE.text(context).map(TimeFormat::in).orElse(TimeFormat.UTC)));
        }
    }

    Optional<SignedInRequest> authenticate(
            SessionToken token, List<X509Certificate> chain, String source, boolean keepsAlive) {
        return switch (keepsAlive ? gate.use(chain, token) : gate.look(chain, token)) {
            case Decision.Known(Operator operator) -> {
                RouteCaller.Caller caller = new RouteCaller.Caller(operator, source, chain);
                yield Optional.of(new SignedInRequest(sessions.of(token, caller), caller));
            }
            case Decision.Refused(SignInRefusal(Reason reason, String _)) ->
                reason == Reason.PROVIDER_UNAVAILABLE ? byCertificate(token, chain, source) : Optional.empty();
            case Decision.Anonymous _ -> Optional.empty();
        };
    }

    /**
     * Fallback while the sign-in state is unavailable: accepts a client certificate that the API would accept on its
     * own, if this node has already seen the same operator with this sign-in.
     */
    private Optional<SignedInRequest> byCertificate(SessionToken token, List<X509Certificate> chain, String source) {
        return gate.identify(chain, Optional.empty()) instanceof Decision.Known(Operator holder)
                ? sessions.find(token)
                        .filter(session -> session.owner().operator().id().equals(holder.id()))
                        .map(session -> new SignedInRequest(session, new RouteCaller.Caller(holder, source, chain)))
                : Optional.empty();
    }

    /** The client certificate chain from the TLS handshake; empty if the browser presented none. */
    static List<X509Certificate> chain(HttpServletRequest request) {
        return request.getAttribute("jakarta.servlet.request.X509Certificate") instanceof X509Certificate[] chain
                ? List.of(chain)
                : List.of();
    }

    /** Completes a sign-in: ends the browser's previous sign-in and sets the cookie with the new token. */
    void begin(Context context, SessionToken token) {
        endPrevious(context);
        Cookies.SESSION.set(context, token.text());
        Cookies.PENDING.clear(context);
        Cookies.PROVIDER.clear(context);
        Cookies.FORM.clear(context);
    }

    /** @return the path to redirect to */
    String signOut(Context context) {
        endPrevious(context);
        Cookies.SESSION.clear(context);
        return ConsoleResponses.SIGN_IN;
    }

    private void endPrevious(Context context) {
        Cookies.SESSION.token(context).ifPresent(old -> {
            try (old) {
                sessions.end(old.hash());
                node.ifServing(ServingServices::signIn).ifPresent(service -> service.signOut(old));
            }
        });
    }

    private void closeEndedSessions() {
        try {
            Set<Octets> open = sessions.withTokens();
            if (!open.isEmpty()) {
                node.ifServing(ServingServices::signIn)
                        .ifPresent(service -> service.over(open).forEach(sessions::end));
            }
        } catch (OperatorStateUnavailableException e) {
            LOG.info("cannot check for ended console sign-ins, will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("failed to clean up ended console sign-ins", e);
        }
    }

    @Override
    public void close() {
        cleanup.shutdownNow();
    }
}
