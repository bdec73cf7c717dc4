package io.craton.hsm.ops.cli.migration;

import io.craton.hsm.core.object.ObjectText;
import java.util.ArrayList;
import java.util.List;

/** Divides objects into requests. */
public final class Batches {
    /** The objects of one request, which a busy node must finish within its timeout. */
    private static final int MAX_OBJECTS = ObjectText.MAX_OBJECTS / 2;

    /** Validating a private key takes long for some types. */
    private static final int MAX_PRIVATE_KEYS = 12;

    private Batches() {}

    /** Leaves out the objects that cannot be read. */
    public static List<List<Candidate>> of(List<Candidate> objects) {
        List<List<Candidate>> batches = new ArrayList<>();
        for (Candidate object : objects.stream().filter(Candidate::isReadable).toList()) {
            if (batches.isEmpty() || !fits(batches.getLast(), object)) {
                batches.add(new ArrayList<>());
            }
            batches.getLast().add(object);
        }
        return batches;
    }

    private static boolean fits(List<Candidate> batch, Candidate next) {
        return batch.size() < MAX_OBJECTS
                && batch.stream()
                                .filter(it -> it.objectClass().equals("private-key"))
                                .count()
                        < MAX_PRIVATE_KEYS
                && batch.stream().mapToInt(it -> it.text().length + 1).sum() + next.text().length
                        <= Conversion.MAX_TEXT_BYTES;
    }

    /** The caller wipes the result. */
    public static byte[] text(List<Candidate> batch) {
        return ObjectText.join(batch.stream().map(Candidate::text).toList());
    }
}
