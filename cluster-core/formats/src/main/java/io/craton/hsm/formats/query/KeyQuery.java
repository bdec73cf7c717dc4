package io.craton.hsm.formats.query;

import io.craton.hsm.core.Printable;
import io.craton.hsm.formats.record.AuditRecord;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Selects keys and a period. A key is selected by its label, or by its token or slot and its handle.
 *
 * @param token a label that the key's token had when a record was written
 * @param handle if set, the label is ignored
 * @param since inclusive
 * @param until exclusive
 */
public record KeyQuery(
        @Nullable String label,
        @Nullable String token,
        @Nullable Integer slot,
        @Nullable String handle,
        Instant since,
        Instant until) {
    /** @throws IllegalArgumentException with a sentence for the user */
    public KeyQuery {
        if (handle == null
                ? label == null || label.isEmpty()
                : (slot == null && token == null) || !handle.matches("\\d{1,20}")) {
            throw new IllegalArgumentException("Specify the label of the key, or its token and handle.");
        }
        if (!since.isBefore(until)) {
            throw new IllegalArgumentException("The period must start before it ends.");
        }
        label = label == null ? null : Printable.shortened(label);
        token = token == null ? null : Printable.shortened(token);
    }

    boolean covers(Instant time) {
        return !time.isBefore(since) && time.isBefore(until);
    }

    /** Whether the record shows that this object is selected. A rename counts for the old and the new label. */
    boolean selects(AuditRecord record, AuditRecord.Named object) {
        if (slot != null && record.slot() != slot) {
            return false;
        }
        if (handle != null) {
            return handle.equals(object.handle())
                    && (slot != null || record.token().equals(token));
        }
        return (token == null || token.equals(record.token()))
                && (object.label().equals(label) || record.newLabel().equals(label));
    }
}
