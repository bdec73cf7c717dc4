package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The SHA-256 of one use of a key: operation, mechanism, parameters and the whole input. Not thread-safe. */
final class UseDigest implements AutoCloseable {
    private final PartialOperation hash;

    private UseDigest(PartialOperation hash) {
        this.hash = hash;
    }

    static Outcome<UseDigest> begin(CryptoModule crypto, Operation operation, OperationSpec use) {
        byte[] names = (operation + " " + use.mechanism()).getBytes(StandardCharsets.US_ASCII);
        byte[] parameters = use.login().orElseThrow().parameters().toByteArray();
        byte[] head = ByteBuffer.allocate(2 * Integer.BYTES + names.length + parameters.length)
                .putInt(names.length)
                .put(names)
                .putInt(parameters.length)
                .put(parameters)
                .array();
        return crypto.begin(Operation.DIGEST, Mechanism.SHA256, None.NONE, null).flatMap(hash -> {
            UseDigest digest = new UseDigest(hash);
            return digest.add(head, 0, head.length).map(_ -> digest);
        });
    }

    static Outcome<Octets> of(CryptoModule crypto, Operation operation, OperationSpec use, Slice input) {
        return begin(crypto, operation, use).flatMap(digest -> {
            try (digest) {
                return digest.add(input.array(), input.offset(), input.length()).flatMap(_ -> digest.finish());
            }
        });
    }

    Outcome<Outcome.Unit> add(byte[] data, int offset, int length) {
        return hash.update(data, offset, length).map(_ -> Outcome.Unit.UNIT);
    }

    Outcome<Octets> finish() {
        return hash.finish().map(Octets::wrap);
    }

    @Override
    public void close() {
        hash.close();
    }
}
