package io.craton.hsm.keys.file;

import io.craton.hsm.crypto.memory.Secrets;
import java.util.ArrayList;
import java.util.List;

/** The secret arrays and the work limit of one file. Closing it wipes the arrays. */
final class Scratch implements AutoCloseable {
    private final List<byte[]> secrets = new ArrayList<>();
    private final int maxIterations;
    private long iterations;

    Scratch() {
        this(KeyFile.MAX_ITERATIONS);
    }

    Scratch(int maxIterations) {
        this.maxIterations = maxIterations;
    }

    byte[] secret(byte[] bytes) {
        secrets.add(bytes);
        return bytes;
    }

    /** Counts iterations of a key derivation before they are computed, because the file chooses their number. */
    void spend(long count) throws KeyFileException {
        iterations += count;
        if (count < 1 || iterations > maxIterations) {
            throw new KeyFileException("its keys must be derived with 1 to " + maxIterations + " iterations in total");
        }
    }

    @Override
    public void close() {
        secrets.forEach(Secrets::wipe);
    }
}
