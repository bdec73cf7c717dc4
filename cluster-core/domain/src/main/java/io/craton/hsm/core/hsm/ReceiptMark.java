package io.craton.hsm.core.hsm;

import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import java.util.Optional;

/**
 * Records whether the caller accepts a receipt in place of a commit, and what a successful reply must then carry.
 * Thread-safe.
 */
public final class ReceiptMark {
    private volatile boolean isAccepted;
    private volatile Optional<Receipt> receipt = Optional.empty();
    private volatile Optional<CommittedVersion> committed = Optional.empty();

    /** Allows a receipt. Call this before the request is executed. */
    public void accept() {
        isAccepted = true;
    }

    /** Makes the request wait for the commit, because a later step depends on it. */
    public void decline() {
        isAccepted = false;
    }

    public boolean isAccepted() {
        return isAccepted;
    }

    public void set(Optional<Receipt> issued, CommittedVersion version) {
        receipt = issued;
        committed = Optional.of(version);
    }

    /** Present if the change is not committed yet. It is lost in a crash unless the client keeps the receipt. */
    public Optional<Receipt> receipt() {
        return receipt;
    }

    /** The receipts that the client may drop, of the session that the request changed. */
    public Optional<CommittedVersion> committed() {
        return committed;
    }
}
