package io.craton.hsm.core.id;

import io.craton.hsm.core.Octets;

/**
 * Identifies a process from C_Initialize to C_Finalize: 16 bytes assigned by the first gateway that it connects to. The
 * first 8 bytes are its {@link OwnerId}, and the rest are random.
 */
public record ApplicationId(Octets value) implements Comparable<ApplicationId> {
    public static final int BYTES = 16;

    public ApplicationId {
        if (value.length() != BYTES) {
            throw new IllegalArgumentException("an application id has 16 bytes, not " + value.length());
        }
    }

    public OwnerId owner() {
        return new OwnerId(Octets.copyOf(value.toByteArray(), 0, OwnerId.BYTES));
    }

    @Override
    public int compareTo(ApplicationId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value.toHex();
    }
}
