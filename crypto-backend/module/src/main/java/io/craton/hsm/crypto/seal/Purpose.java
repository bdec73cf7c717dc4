package io.craton.hsm.crypto.seal;

/** The purpose of a sealed blob. Each purpose has its own keys, so a blob cannot be opened for another purpose. */
public enum Purpose {
    JOURNAL(1),
    LEASE(2),
    LOGIN(3),
    OBJECT(4),
    RESUME(5),
    REQUEST(6),
    OPERATOR(7),
    BACKUP(8),
    RING(9),
    ATTESTATION(12),
    APPLICATION_SIGN_IN(13),
    ACCESS_KEY(14);

    private final byte id;

    Purpose(int id) {
        this.id = (byte) id;
    }

    /** The persisted number, which never changes. */
    byte id() {
        return id;
    }
}
