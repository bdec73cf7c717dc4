package io.craton.hsm.crypto.random;

import io.craton.hsm.crypto.backend.CryptoStartException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Calls getrandom(2) directly. The JDK mixes in the output of its own generator, which would hide a stuck source. */
final class KernelEntropy implements EntropySource {
    /** The largest request that getrandom(2) always fills completely. */
    private static final int CALL_BYTES = 256;

    private static final MethodHandle GETRANDOM = getrandom();

    private final MemorySegment buffer = Arena.ofAuto().allocate(CALL_BYTES);

    private static MethodHandle getrandom() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup()
                        .find("getrandom")
                        .orElseThrow(() -> new CryptoStartException("this system has no getrandom(2)")),
                FunctionDescriptor.of(
                        ValueLayout.JAVA_LONG, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    }

    @Override
    public void read(byte[] target) {
        for (int at = 0; at < target.length; at += CALL_BYTES) {
            int wanted = Math.min(CALL_BYTES, target.length - at);
            if (call(wanted) != wanted) {
                throw new RandomFailureException("getrandom(2) failed");
            }
            MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, target, at, wanted);
        }
        buffer.fill((byte) 0);
    }

    private long call(long bytes) {
        try {
            return (long) GETRANDOM.invokeExact(buffer, bytes, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("unexpected exception from getrandom(2)", e);
        }
    }
}
