package io.craton.hsm.cryptoki;

import java.lang.foreign.MemorySegment;
import java.util.function.Function;

/** A mechanism with its parameters. */
public final class Pkcs11Mechanism {
    private static final long GCM_TAG_BITS = 128;
    private static final long MGF1_SHA1 = 1;
    private static final long MGF1_SHA256 = 2;
    private static final long DATA_SPECIFIED = 1;

    private final Function<CallMemory, MemorySegment> structure;

    private Pkcs11Mechanism(Function<CallMemory, MemorySegment> structure) {
        this.structure = structure;
    }

    public static Pkcs11Mechanism of(long type) {
        return new Pkcs11Mechanism(memory -> memory.words(type, 0, 0));
    }

    /** A mechanism whose parameter is a string of bytes, such as an initialisation vector. */
    public static Pkcs11Mechanism of(long type, byte[] parameter) {
        return new Pkcs11Mechanism(memory -> memory.words(type, memory.copy(parameter), parameter.length));
    }

    /** AES-GCM with a tag of 128 bits. */
    public static Pkcs11Mechanism aesGcm(byte[] iv, byte[] associatedData) {
        return new Pkcs11Mechanism(memory -> with(
                memory,
                Cryptoki.CKM_AES_GCM,
                memory.copy(iv),
                iv.length,
                8L * iv.length,
                memory.copy(associatedData),
                associatedData.length,
                GCM_TAG_BITS));
    }

    /** RSA-OAEP without a label. {@code hash} is {@code CKM_SHA_1} or {@code CKM_SHA256}, and is also used by MGF1. */
    public static Pkcs11Mechanism rsaOaep(long hash) {
        long mgf = hash == Cryptoki.CKM_SHA_1 ? MGF1_SHA1 : MGF1_SHA256;
        return new Pkcs11Mechanism(memory -> with(memory, Cryptoki.CKM_RSA_PKCS_OAEP, hash, mgf, DATA_SPECIFIED, 0, 0));
    }

    private static MemorySegment with(CallMemory memory, long type, long... parameters) {
        MemorySegment copy = memory.words(parameters);
        return memory.words(type, copy.address(), copy.byteSize());
    }

    /** Returns the address of a {@code CK_MECHANISM}. */
    long copyTo(CallMemory memory) {
        return structure.apply(memory).address();
    }
}
