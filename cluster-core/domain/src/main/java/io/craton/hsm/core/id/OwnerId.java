package io.craton.hsm.core.id;

import io.craton.hsm.core.Octets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Identifies the owner of processes: 8 bytes derived from a user on a node's machine, the name in a client certificate,
 * or an operator. It is the same for all processes of the owner, on every node and across restarts.
 */
public record OwnerId(Octets value) implements Comparable<OwnerId> {
    public static final int BYTES = 8;

    public OwnerId {
        if (value.length() != BYTES) {
            throw new IllegalArgumentException("an owner id has " + BYTES + " bytes, not " + value.length());
        }
    }

    /** The id for {@code identity}: the first bytes of its SHA-256. */
    public static OwnerId of(byte[] identity) {
        try {
            return new OwnerId(
                    Octets.copyOf(MessageDigest.getInstance("SHA-256").digest(identity), 0, BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public int compareTo(OwnerId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value.toHex();
    }
}
