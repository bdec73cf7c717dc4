package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.CipherExchange;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.custody.OpenKey;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.Arrays;

/** A multi-part encryption or decryption that never holds back more than its caller can receive. Not thread-safe. */
public final class ExchangedCipher implements PartialOperation {
    /** The most by which a ciphertext is longer than its plaintext: a tag, or a block of padding. */
    private static final int MAX_EXPANSION_BYTES = 16;

    private final PartialOperation cipher;
    private final CipherExchange exchange;
    private final Fault tooLong;
    private long heldBytes;

    private ExchangedCipher(PartialOperation cipher, CipherExchange exchange, Operation operation) {
        this.cipher = cipher;
        this.exchange = exchange;
        this.tooLong = operation == Operation.ENCRYPT ? Fault.DATA_LEN_RANGE : Fault.ENCRYPTED_DATA_LEN_RANGE;
    }

    /** Begins any operation with a key. Only ciphers follow {@code exchange}. */
    static Outcome<PartialOperation> begin(
            OpenKey key,
            Operation operation,
            Mechanism mechanism,
            MechanismParameters parameters,
            CipherExchange exchange) {
        if (operation == Operation.DECRYPT && exchange.hasTwoPasses()) {
            return key.beginTwoPasses(mechanism, parameters, exchange.passBytes())
                    .map(it -> new ExchangedCipher(it, exchange, operation));
        }
        Outcome<PartialOperation> begun = key.begin(operation, mechanism, parameters);
        CipherExchange onePass = new CipherExchange(exchange.maxOutputBytes(), CipherExchange.ONE_PASS);
        return operation == Operation.ENCRYPT || operation == Operation.DECRYPT
                ? begun.map(it -> new ExchangedCipher(it, onePass, operation))
                : begun;
    }

    public boolean hasTwoPasses() {
        return exchange.hasTwoPasses();
    }

    @Override
    public Outcome<byte[]> update(byte[] data, int offset, int length) {
        return cipher.update(data, offset, length).flatMap(output -> {
            heldBytes += hasTwoPasses() ? 0 : length - output.length;
            return heldBytes - MAX_EXPANSION_BYTES > exchange.maxOutputBytes() ? refused(output) : Outcome.done(output);
        });
    }

    @Override
    public long bufferBytesAfter(int inputBytes) {
        return cipher.bufferBytesAfter(inputBytes);
    }

    @Override
    public Outcome<byte[]> finish() {
        return cipher.finish()
                .flatMap(output -> output.length > exchange.maxOutputBytes() ? refused(output) : Outcome.done(output));
    }

    private Outcome<byte[]> refused(byte[] output) {
        Arrays.fill(output, (byte) 0);
        close();
        return Outcome.refused(tooLong);
    }

    @Override
    public Outcome<Outcome.Unit> finishVerify(byte[] signature) {
        return cipher.finishVerify(signature);
    }

    @Override
    public void close() {
        cipher.close();
    }
}
