package io.craton.hsm.audit;

/**
 * How key uses, such as signing and decryption, are audited, and when the creation and destruction of session objects
 * is written. All other changes are recorded before the reply. The setting itself is recorded at startup.
 */
public enum KeyUseAuditMode {
    /** Every record is on disk before the application gets the reply. */
    BEFORE_REPLY(true, true),
    /** The records of key uses and session objects are written shortly after the reply. */
    BATCHED(true, false),
    /** Key uses are not recorded. The records of session objects are written shortly after the reply. */
    LEFT_OUT(false, false),
    /** Key uses are not recorded. The records of session objects are on disk before the reply. */
    LEFT_OUT_CHANGES_BEFORE_REPLY(false, true);

    private final boolean recorded;
    private final boolean waitsForDisk;

    KeyUseAuditMode(boolean recorded, boolean waitsForDisk) {
        this.recorded = recorded;
        this.waitsForDisk = waitsForDisk;
    }

    public boolean areRecorded() {
        return recorded;
    }

    /** Whether the reply waits even for the records that could be written later. */
    boolean waitsForDisk() {
        return waitsForDisk;
    }
}
