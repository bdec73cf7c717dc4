package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.token.StoredObject;

/**
 * A key as a leader hands it to a node for one application. Compared by identity in the cache.
 *
 * @param keyEpoch how often the key had been changed when it was read; known to the checks only
 * @param loginEpoch how often the application's login had ended; known to the checks only
 */
record KeyEntry(
        StoredObject key,
        ApplicationId application,
        KeyValidity validity,
        boolean isLimited,
        ObjectHandle limitHolder,
        long keyEpoch,
        long loginEpoch) {
    static KeyEntry of(TokenHistory token, StoredObject key, ApplicationId application) {
        KeyLifecycles keys = token.state().lifecycles();
        return new KeyEntry(
                key,
                application,
                keys.states().of(key.handle()).validity(),
                keys.limitsOf(key.handle()).limits().restrict(LimitedOperation.SIGN),
                keys.limitHolderOf(key.handle()),
                token.epoch(key.handle()),
                token.epoch(application));
    }

    boolean signsAt(long millis) {
        return validity.stateAt(millis).permits(Operation.SIGN);
    }
}
