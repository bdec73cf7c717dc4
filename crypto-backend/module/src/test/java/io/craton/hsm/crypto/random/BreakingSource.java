package io.craton.hsm.crypto.random;

import java.util.Arrays;

/** The kernel's entropy source, with injectable faults. For tests of this module. */
public final class BreakingSource {
    /** The behaviour of the source once the fault is set. */
    public enum Fault {
        NONE,
        /** Always the same byte. */
        STUCK,
        /** Always the same block of bytes, which looks random on its own. */
        REPEATING
    }

    private final EntropySource kernel = new KernelEntropy();
    private volatile Fault fault = Fault.NONE;
    private long read;

    public Generators generators() {
        return new Generators(() -> this::read, new byte[0]);
    }

    public void inject(Fault next) {
        fault = next;
    }

    synchronized long read() {
        return read;
    }

    private synchronized void read(byte[] target) {
        read += target.length;
        switch (fault) {
            case NONE -> kernel.read(target);
            case STUCK -> Arrays.fill(target, (byte) 7);
            case REPEATING -> {
                for (int i = 0; i < target.length; i++) {
                    target[i] = (byte) (i * 37);
                }
            }
        }
    }
}
