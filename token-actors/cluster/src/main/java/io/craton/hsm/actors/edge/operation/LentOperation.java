package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.crypto.engine.PartialOperation;

/** A multi-part signature with a lent key. Its input is also hashed, because the login is bound to that input. */
record LentOperation(OperationSpec use, PartialOperation parts, UseDigest digest, KeyLoans.Loan loan)
        implements PartialOperation {
    @Override
    public Outcome<byte[]> update(byte[] data, int offset, int length) {
        return digest.add(data, offset, length).flatMap(_ -> parts.update(data, offset, length));
    }

    @Override
    public long bufferBytesAfter(int inputBytes) {
        return parts.bufferBytesAfter(inputBytes);
    }

    @Override
    public Outcome<byte[]> finish() {
        return parts.finish();
    }

    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return parts.finishVerify(signature);
    }

    /** The digest of the input. Call after the last part. */
    Outcome<Octets> input() {
        return digest.finish();
    }

    @Override
    public void close() {
        parts.close();
        digest.close();
        loan.close();
    }
}
