package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotAudited;
import io.craton.hsm.ops.api.Warning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that rotate keys. */
public interface Rotations {
    /**
     * @param overlap how long the current version stays active; default: that of the schedule, or 7d
     * @param stage whether the new version waits for {@code key.complete-rotation}; default: only if it could not
     *     replace the current one yet
     */
    record Rotate(@Nullable String overlap, @Nullable Boolean stage) implements AuditedRequest {}

    /** @param force even if the staged version lacks the certificate, trust, grants or limits of the current one */
    record Complete(@Nullable String overlap, @Nullable Boolean force) implements AuditedRequest {}

    /**
     * @param overlap how long the newer version stays active; default: that of the schedule, or 7d
     * @param force even if an application has rights on the newer version only
     */
    record Undo(@Nullable String overlap, @Nullable Boolean force) implements AuditedRequest {}

    /**
     * @param first the time until the first rotation; default: one interval
     * @param stage whether every new version waits for {@code key.complete-rotation}
     */
    record Schedule(
            String every,
            @Nullable String overlap,
            @Nullable String first,
            @Nullable Boolean stage) implements AuditedRequest {}

    /**
     * @param newest the handle of the newest version
     * @param words without the warning that the list of versions gives before a rotation
     */
    record Result(
            int slot,
            String newest,
            int version,
            Key.Stage newestStage,
            @NotAudited List<Warning> warnings,
            @NotAudited String words)
            implements AuditedResponse, HasMessage {}
}
