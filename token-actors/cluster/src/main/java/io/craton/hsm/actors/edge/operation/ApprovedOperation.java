package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.SignedDigest;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.security.MessageDigest;
import java.util.Optional;

/** A signature in several parts that needs a temporary right. Its input is also hashed, because the right may name it. */
record ApprovedOperation(PartialOperation parts, AccessRequest admitted, MessageDigest sha256)
        implements PartialOperation {
    @Override
    public Outcome<byte[]> update(byte[] data, int offset, int length) {
        sha256.update(data, offset, length);
        return parts.update(data, offset, length);
    }

    @Override
    public long bufferBytesAfter(int inputBytes) {
        return parts.bufferBytesAfter(inputBytes);
    }

    @Override
    public Outcome<byte[]> finish() {
        return parts.finish();
    }

    /** A signature cannot end as a verification, whose answer would not be counted. */
    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
    }

    /** The right that the result needs. Call after the last part. */
    AccessRequest due() {
        AccessTerms terms = admitted.terms();
        return admitted.with(AccessTerms.ofCall(
                terms.rights(), terms.mechanism().orElseThrow(), Optional.of(SignedDigest.ofMessage(sha256))));
    }

    @Override
    public void close() {
        parts.close();
    }
}
