package io.craton.hsm.actors.usage;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Operation;
import java.util.List;
import java.util.Objects;

/**
 * Counts every successful request that uses a key. A multi-part operation counts once, when it begins. A change that
 * returns the result of an earlier attempt does not count again. Thread-safe.
 */
public final class CountingHsm extends ForwardingHsm {
    private final KeyUseCollector uses;

    public CountingHsm(HsmService next, KeyUseCollector uses) {
        super(next);
        this.uses = uses;
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        Outcome<R> outcome = next.ask(call, request);
        if (outcome.isDone() && !call.retry().isSet()) {
            count(call, request);
            if (request instanceof HsmRequest.GetAttributes read && isFetch(call, read, outcome)) {
                count(call, read.session(), read.object(), false);
            }
        }
        return outcome;
    }

    /** Most KMIP products only fetch their keys, which must not look unused. */
    private static boolean isFetch(Call call, HsmRequest.GetAttributes read, Outcome<?> outcome) {
        return call.principal() instanceof Principal.Application
                && outcome instanceof Outcome.Done<?>(List<?> answers)
                && answers.stream()
                        .anyMatch(it -> it instanceof AttributeAnswer.Material
                                || (it instanceof AttributeAnswer.Value && read.readsSecret()));
    }

    private void count(Call call, HsmRequest<?> request) {
        if (request instanceof HsmRequest.WithKey it) {
            Operation operation =
                    Objects.requireNonNull(RequestDescription.of(request).use()).operation();
            count(call, it.session(), it.use().key(), !KeyState.DEACTIVATED.permits(operation));
            for (ObjectHandle other : it.use().parameters().otherKeys()) {
                count(call, it.session(), other, false);
            }
            if (it instanceof HsmRequest.WrapKey wrap) {
                count(call, wrap.session(), wrap.key(), false);
            }
        } else if (request instanceof HsmRequest.DigestKey it) {
            count(call, it.session(), it.key(), false);
        }
    }

    private void count(Call call, SessionHandle session, ObjectHandle key, boolean needsActiveKey) {
        if (!key.equals(OperationSpec.NO_KEY)) {
            uses.count(session.slot(), key, call.names(), needsActiveKey);
        }
    }
}
