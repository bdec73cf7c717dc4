package io.craton.hsm.gateway;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The real service of an {@link InMemoryNode} as the gateway's tests need it: they can intercept its requests, and see
 * which secrets are still open and which applications have left. Thread-safe.
 */
public final class InterceptedHsm extends ForwardingHsm {
    /** Runs in place of {@link HsmService#ask}. It may block, throw, answer itself or pass the request on. */
    @FunctionalInterface
    public interface Interceptor {
        Interceptor NONE = (call, request, service) -> service.ask(call, request);

        Outcome<?> ask(Call call, HsmRequest<?> request, HsmService service);
    }

    public volatile Interceptor interceptor = Interceptor.NONE;

    /** The value of {@link #isOperational}. It does not affect requests. */
    volatile boolean operational = true;

    final InMemoryNode node;

    private final HeapSecrets secrets = new HeapSecrets();
    private final List<ApplicationId> gone = new CopyOnWriteArrayList<>();

    private InterceptedHsm(InMemoryNode node) {
        super(node.service());
        this.node = node;
    }

    /** Resets the node, see {@link InMemoryNode#withDemoToken}. */
    public static InterceptedHsm withDemoToken() {
        return new InterceptedHsm(InMemoryNode.withDemoToken());
    }

    @Override
    @SuppressWarnings("unchecked") // An interceptor returns the result type of the request.
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        Outcome<?> outcome = interceptor.ask(call, request, next);
        return (Outcome<R>)
                (request instanceof HsmRequest.GetAttributes
                        ? outcome.map(answers -> ((List<AttributeAnswer>) answers)
                                .stream().map(this::counted).toList())
                        : outcome);
    }

    /** The gateway must also close the key material that it reads. */
    private AttributeAnswer counted(AttributeAnswer answer) {
        if (answer instanceof AttributeAnswer.Material(Secret value)) {
            try (value) {
                return new AttributeAnswer.Material(value.withBytes(secrets::take));
            }
        }
        return answer;
    }

    @Override
    public boolean isOperational() {
        return operational;
    }

    @Override
    public SecretStore secrets() {
        return secrets;
    }

    @Override
    public void applicationGone(ApplicationId application) {
        next.applicationGone(application);
        gone.add(application);
    }

    @Override
    public void applicationEnded(ApplicationId application) {
        next.applicationEnded(application);
        gone.add(application);
    }

    /** The number of secrets in requests and replies that have not been closed. */
    public int openSecrets() {
        return secrets.open();
    }

    /** The number of open sessions on all tokens. */
    public int sessions() {
        return node.sessions();
    }

    /** The applications that the gateway has reported as gone or ended, in order. */
    List<ApplicationId> gone() {
        return List.copyOf(gone);
    }
}
