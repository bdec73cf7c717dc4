package io.craton.hsm.core.table;

/** The records that a state was based on have been replaced. Its reader must load the state again. */
public final class StaleRecordsException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public StaleRecordsException(String persistenceId) {
        super("the records of " + persistenceId + " have changed since its state was loaded");
    }
}
