package io.craton.hsm.ops.jmx;

import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.ops.http.CallerGate;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates JMX clients by their TLS client certificate, which is checked at every call, or by the credentials that
 * they send when they connect: {@code provider/name}, a password and, if required, a one-time code. Credentials take
 * precedence over the certificate. A missing second factor fails the sign-in. Thread-safe.
 */
final class JmxAuthenticator implements JMXAuthenticator {
    private static final String CREDENTIALS_FORMAT =
            "credentials must be PROVIDER/NAME, a password and, if required, a one-time code";
    private static final int WITHOUT_CODE = 2;
    private static final int WITH_CODE = 3;

    private final CallerGate gate;
    private final Supplier<Optional<OperatorSignInService>> signIns;
    private final boolean passwords;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, JmxSignIn> signedIn = new ConcurrentHashMap<>();

    JmxAuthenticator(CallerGate gate, Supplier<Optional<OperatorSignInService>> signIns, boolean passwords) {
        this.gate = gate;
        this.signIns = signIns;
        this.passwords = passwords;
    }

    /**
     * The operator whose call this thread executes.
     *
     * @throws SecurityException if there is none; only the log has the reason
     */
    Operator caller() {
        Subject subject = Subject.current();
        if (subject != null) {
            for (JmxSignIn each : subject.getPrivateCredentials(JmxSignIn.class)) {
                Operator operator = each.operator().orElseThrow(() -> new SecurityException("the sign-in has ended"));
                Peer.current().ifPresent(peer -> peer.identified().run());
                return operator;
            }
        }
        return byCertificate();
    }

    private Operator byCertificate() {
        Peer peer = Peer.current().orElseThrow(() -> new SecurityException("not signed in"));
        return switch (gate.identify(peer.chain(), Optional.empty())) {
            case CallerGate.Decision.Known(Operator operator) -> operator;
            case CallerGate.Decision.Refused(SignInRefusal refusal) -> {
                CallGuard.CALLS.info("refused a JMX client: {}, {}", refusal.reason(), refusal.detail());
                throw new SecurityException("not signed in: your certificate is not enough; ask your security officer");
            }
            case CallerGate.Decision.Anonymous _ -> throw new SecurityException("not signed in: " + CREDENTIALS_FORMAT);
        };
    }

    @Override
    public Subject authenticate(@Nullable Object credentials) {
        if (credentials == null) {
            return subject(byCertificate(), Optional.empty());
        }
        if (!passwords) {
            throw new SecurityException("password sign-in is disabled for JMX: use a client certificate");
        }
        if (!(credentials instanceof String[] fields) || fields.length < WITHOUT_CODE || fields.length > WITH_CODE) {
            throw new SecurityException(CREDENTIALS_FORMAT);
        }
        try {
            return signIn(fields);
        } catch (OperatorStateUnavailableException e) {
            throw new SecurityException("sign-in is unavailable: " + e.getMessage(), e);
        } finally {
            // JMX delivers strings, which cannot be wiped. They stay in memory until they are garbage collected.
            Arrays.fill(fields, null);
        }
    }

    private Subject signIn(@Nullable String[] credentials) {
        String who = credentials[0];
        String password = credentials[1];
        int slash = who == null ? -1 : who.indexOf('/');
        if (who == null || slash < 0 || password == null) {
            throw new SecurityException(CREDENTIALS_FORMAT);
        }
        OperatorSignInService service = signIns.get()
                .orElseThrow(() -> new SecurityException("this node is starting or rejoining the cluster"));
        SourceAddress source = SourceAddress.of(Peer.current()
                .orElseThrow(() -> new SecurityException("not signed in"))
                .address());
        try (NameAndPassword first = new NameAndPassword(who.substring(slash + 1), password.toCharArray())) {
            SignIn result = service.signIn(who.substring(0, slash), first, source);
            return result instanceof SignIn.SecondFactorNeeded(SessionToken pending)
                    ? secondFactor(service, pending, credentials, source)
                    : admit(result);
        }
    }

    private Subject secondFactor(
            OperatorSignInService service, SessionToken pending, @Nullable String[] credentials, SourceAddress source) {
        String third = credentials.length == WITH_CODE ? credentials[WITH_CODE - 1] : null;
        try (pending) {
            if (third == null) {
                throw new SecurityException("a one-time code is needed: send it as the third credential");
            }
            char[] code = third.toCharArray();
            try {
                return admit(service.finish(pending, code, source));
            } finally {
                Arrays.fill(code, '\0');
            }
        }
    }

    private Subject admit(SignIn result) {
        return switch (result) {
            case SignIn.Accepted(Operator operator, SessionToken token) ->
                subject(operator, Optional.of(new JmxSignIn(signIns, token, operator)));
            case SignIn.EnrolmentNeeded(SessionToken pending) -> {
                pending.close();
                throw new SecurityException("a second factor must be enrolled first: use the console or the API");
            }
            case SignIn.SecondFactorNeeded(SessionToken pending) -> {
                pending.close();
                throw new SecurityException(SignInRefusal.MESSAGE);
            }
            case SignIn.Refused refused -> throw new SecurityException(refused.message());
        };
    }

    /** A connection ID contains the names of its principals, so a second principal identifies the sign-in. */
    private Subject subject(Operator operator, Optional<JmxSignIn> session) {
        JMXPrincipal who = new JMXPrincipal(operator.id().toString());
        if (session.isEmpty()) {
            return new Subject(true, Set.of(who), Set.of(), Set.of());
        }
        String number = "sign-in-" + numbers.incrementAndGet();
        signedIn.put(number, session.get());
        return new Subject(true, Set.of(who, new JMXPrincipal(number)), Set.of(), Set.of(session.get()));
    }

    /**
     * Ends the sign-in of a closed connection. The ID has the form {@code PROTOCOL://HOST PRINCIPAL;PRINCIPAL NUMBER}.
     */
    void connectionClosed(String connectionId) {
        int from = connectionId.indexOf(' ');
        int to = connectionId.lastIndexOf(' ');
        if (from < 0 || to <= from) {
            return;
        }
        for (String principal : connectionId.substring(from + 1, to).split(";", -1)) {
            JmxSignIn session = signedIn.remove(principal);
            if (session != null) {
                session.close();
            }
        }
    }

    /** The number of open connections that signed in with a password. */
    int signedIn() {
        return signedIn.size();
    }
}
