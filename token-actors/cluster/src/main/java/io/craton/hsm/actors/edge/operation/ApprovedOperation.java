package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.SignedDigest;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/** A signature in several parts that needs a temporary right. Its input is also hashed, because the right may name it. */
record ApprovedOperation(PartialOperation parts, AccessRequest admitted, UseIds ids, MessageDigest sha256)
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

    /** Commits the use, or wipes the result. Call after the last part. */
    <T> Outcome<T> released(Call call, UseApprovals approvals, Outcome<T> result) {
        AccessTerms terms = admitted.terms();
        String digest = SignedDigest.ofMessage(sha256);
        AccessRequest due = admitted.with(
                AccessTerms.ofCall(terms.rights(), terms.mechanism().orElseThrow(), Optional.of(digest)));
        UseId id = ids.with(List.of(Slice.of(digest.getBytes(StandardCharsets.US_ASCII))));
        return approvals.released(call, due, Optional.of(id), result);
    }

    @Override
    public void close() {
        parts.close();
    }
}
