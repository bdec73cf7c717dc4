package io.craton.hsm.ops.cli.migration;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * An object of the source, ready to be sent. Closing it wipes its text.
 *
 * @param objectClass for example {@code private-key}
 * @param id hexadecimal
 * @param text in the format of {@link io.craton.hsm.core.object.ObjectText}; empty if it cannot be migrated
 * @param notes why it cannot be migrated, or what changes
 * @param checkValue of a secret key, computed from its value; hexadecimal
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and it must be possible to wipe it.
public record Candidate(
        String reference,
        String objectClass,
        String keyType,
        String label,
        String id,
        byte[] text,
        List<String> notes,
        String checkValue)
        implements AutoCloseable {
    /** Keeps the objects of a key together. It does not depend on handles, so every run sends the same batches. */
    public static final Comparator<Candidate> ORDER = Comparator.comparing(Candidate::label)
            .thenComparing(Candidate::id)
            .thenComparing(Candidate::objectClass)
            .thenComparing(Candidate::text, Arrays::compare);

    public static Candidate of(SourceObject object) {
        return new Conversion(object).run();
    }

    public boolean isReadable() {
        return text.length > 0;
    }

    @Override
    public void close() {
        Arrays.fill(text, (byte) 0);
    }
}
