package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.Pin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that import the objects of another token with all their attributes. */
public interface Migrations {
    /**
     * @param source describes the other token, for approvers and the audit log
     * @param objects the number of objects in all batches
     * @param batches the SHA-256 digests of their {@code objects} fields, concatenated, in Base64
     */
    record Start(String source, Integer objects, Pin batches) implements AuditedRequest {}

    /**
     * @param objects at most 64, in the format of docs/operate/migrating.md
     * @param dryRun validates the objects and creates none; needs no announcement
     */
    record Batch(Pin objects, @Nullable Boolean dryRun) implements AuditedRequest {}

    /** @param objects in the order of the request */
    record Results(List<MigratedObject> objects) implements FailureReport {
        @Override
        public String failure() {
            long refused =
                    objects.stream().filter(it -> it.result().equals("refused")).count();
            return refused == 0 ? "" : refused + " of " + objects.size() + " objects were refused.";
        }
    }

    /**
     * @param result imported, present, importable (in a dry run) or refused
     * @param note why the object was refused, or a warning
     * @param check in hexadecimal: the SHA-256 digest of its public key, or the check value of a secret key
     */
    record MigratedObject(String result, @Nullable String object, String note, String check) {}
}
