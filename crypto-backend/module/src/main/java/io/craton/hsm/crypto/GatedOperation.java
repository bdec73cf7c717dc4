package io.craton.hsm.crypto;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.function.Supplier;

/** A multi-part operation that passes the module gate on every step. */
record GatedOperation(ModuleGate gate, PartialOperation operation) implements PartialOperation {
    @Override
    public Outcome<byte[]> update(byte[] data, int offset, int length) {
        return step(() -> operation.update(data, offset, length));
    }

    @Override
    public long bufferBytesAfter(int inputBytes) {
        return operation.bufferBytesAfter(inputBytes);
    }

    @Override
    public Outcome<byte[]> finish() {
        return step(operation::finish);
    }

    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return step(() -> operation.finishVerify(signature));
    }

    private <T> Outcome<T> step(Supplier<Outcome<T>> step) {
        Outcome<T> outcome = gate.pass(step);
        if (!outcome.isDone()) {
            close();
        }
        return outcome;
    }

    @Override
    public void close() {
        operation.close();
    }
}
