package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.ObjectName;
import java.util.List;
import java.util.Optional;

/**
 * What the token's leader has found and done for one command. The audit log and the messages for the caller are made
 * from it, so that the calling node need not read the key first.
 *
 * @param key the part that the command's target has selected; empty if there is none
 * @param names of the first objects that the command concerns, as they were before it
 * @param steps in their order; none for a refused or repeated command
 * @param refused the step that has failed. If the command was carried out all the same, it was optional.
 */
public record KeyReport(Optional<ObjectHandle> key, List<Name> names, List<Step> steps, Optional<Refused> refused) {
    public static final KeyReport NONE = new KeyReport(Optional.empty(), List.of(), List.of(), Optional.empty());

    public record Name(ObjectHandle object, ObjectName name) {}

    /** A part of a command. A request that names its own creation has no step for that. */
    public sealed interface Step {
        /** Those that it has created or destroyed, or that a change of state covers. */
        List<ObjectHandle> objects();
    }

    public record Changed(ObjectHandle key, KeyChange.Single change, List<ObjectHandle> objects) implements Step {}

    /** The first version of a secret. */
    public record Created(List<KeyEdit> edits, List<ObjectHandle> objects) implements Step {}

    /** A further version with its number. It follows {@code key}, under the options that have applied. */
    public record Added(ObjectHandle key, VersionOptions options, int version, List<ObjectHandle> objects)
            implements Step {}

    public record Refused(ObjectHandle key, KeyChange.Single change, Fault fault, Optional<Reason> reason) {}
}
