package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the call order of a multi-part operation, checks that its key is still open, and maps provider exceptions to
 * faults.
 */
final class GuardedOperation implements PartialOperation {
    private final Mechanism mechanism;
    private final @Nullable UsableKey key;
    private @Nullable MultiPartEngine stream;

    GuardedOperation(Mechanism mechanism, @Nullable UsableKey key, MultiPartEngine stream) {
        this.mechanism = mechanism;
        this.key = key;
        this.stream = stream;
    }

    private interface Step<T> {
        Outcome<T> on(MultiPartEngine stream) throws GeneralSecurityException;
    }

    @Override
    public Outcome<byte[]> update(byte[] data, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, data.length);
        return step(false, current -> current.update(data, offset, length));
    }

    @Override
    public long bufferBytesAfter(int inputBytes) {
        MultiPartEngine current = stream;
        return current == null ? 0 : current.bufferBytesAfter(inputBytes);
    }

    @Override
    public Outcome<byte[]> finish() {
        return step(true, MultiPartEngine::finish);
    }

    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return step(true, current -> current.finishVerify(signature));
    }

    private <T> Outcome<T> step(boolean last, Step<T> step) {
        MultiPartEngine current = stream;
        if (current == null) {
            return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
        }
        Outcome<T> outcome;
        try {
            outcome = isKeyClosed() ? Outcome.refused(Fault.KEY_HANDLE_INVALID) : step.on(current);
        } catch (GeneralSecurityException | RuntimeException | AssertionError e) {
            outcome = Failures.refusal(mechanism, key, e);
        }
        if (isKeyClosed()) {
            outcome = Outcome.refused(Fault.KEY_HANDLE_INVALID);
        }
        if (last || !outcome.isDone()) {
            close();
        }
        return outcome;
    }

    private boolean isKeyClosed() {
        return key != null && key.isClosed();
    }

    @Override
    public void close() {
        if (stream != null) {
            stream.discard();
            stream = null;
        }
    }
}
