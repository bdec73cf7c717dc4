package io.craton.hsm.formats.query;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * The names of a token object and whether it was destroyed, according to the audit log.
 *
 * @param token a label of its token; empty if no record has one
 * @param id its CKA_ID in hexadecimal; empty if no record has one
 * @param labels the labels that it had, at most {@link #MAX_LABELS}
 */
public record KeyHistory(Handle key, String token, String id, List<String> labels, boolean destroyed) {
    static final int MAX_LABELS = 4;

    /** The most keys of one step and of one report. Further keys are counted only while they have the label. */
    static final int MAX_KEYS = 100;

    /** Identifies an object for all time, because a slot never reuses a handle. */
    public record Handle(int slot, String handle) {}

    static KeyHistory of(AuditRecord record, AuditRecord.Named object) {
        return new KeyHistory(
                new Handle(record.slot(), object.handle()),
                record.token(),
                object.id(),
                Stream.of(object.label(), record.succeeded() ? record.newLabel() : "")
                        .filter(label -> !label.isEmpty())
                        .distinct()
                        .toList(),
                record.succeeded()
                        && (record.operation().equals("DestroyObject")
                                || record.operation().equals("DestroyKey")));
    }

    /** There can be millions of session objects with one label, so they are not followed by their handles. */
    static boolean isOnToken(AuditRecord.Named object) {
        return object.handle().matches("\\d{1,18}")
                && !new ObjectHandle(Long.parseLong(object.handle())).isSessionObject();
    }

    KeyHistory plus(KeyHistory later) {
        return equals(later)
                ? this
                : new KeyHistory(
                        key,
                        later.token.isEmpty() ? token : later.token,
                        later.id.isEmpty() ? id : later.id,
                        Stream.concat(labels.stream(), later.labels.stream())
                                .distinct()
                                .limit(MAX_LABELS)
                                .toList(),
                        destroyed || later.destroyed);
    }
}
