package io.craton.hsm.ops.jmx;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The password sign-in of one JMX connection. It is a private credential of the connection's subject and never leaves
 * this process. It is revalidated after two seconds, so that a sign-out on any node takes effect, and when the
 * operator settings change. Thread-safe.
 */
final class JmxSignIn implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxSignIn.class);
    private static final long REVALIDATE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Supplier<Optional<OperatorSignInService>> signIns;
    private final SessionToken token;
    private @Nullable Operator operator;
    private long validatedNanos;
    private long validatedRevision;
    private boolean closed;

    /** Takes ownership of {@code token}. */
    JmxSignIn(Supplier<Optional<OperatorSignInService>> signIns, SessionToken token, Operator operator) {
        this.signIns = signIns;
        this.token = token;
        this.operator = operator;
        this.validatedNanos = System.nanoTime();
    }

    /** Empty if the sign-in has ended or cannot be validated. Blocks while it queries the cluster. */
    synchronized Optional<Operator> operator() {
        if (closed) {
            return Optional.empty();
        }
        long revision = signIns.get().map(OperatorSignInService::revision).orElse(validatedRevision);
        if (System.nanoTime() - validatedNanos > REVALIDATE_NANOS || revision != validatedRevision) {
            validatedRevision = revision;
            operator = validate().orElse(null);
            validatedNanos = System.nanoTime();
        }
        return Optional.ofNullable(operator);
    }

    private Optional<Operator> validate() {
        try {
            return signIns.get().flatMap(service -> service.operator(token));
        } catch (OperatorStateUnavailableException e) {
            LOG.warn("cannot validate a JMX sign-in: {}", String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Signs out on all nodes. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            signIns.get().ifPresent(service -> service.signOut(token));
        } catch (OperatorStateUnavailableException e) {
            LOG.warn("cannot end a JMX sign-in; it will expire later: {}", String.valueOf(e.getMessage()));
        } finally {
            token.close();
        }
    }

    @Override
    public String toString() {
        return "JmxSignIn";
    }
}
