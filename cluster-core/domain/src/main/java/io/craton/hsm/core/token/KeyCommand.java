package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A change of a key, which {@link TokenMachine#decide} decides. The result lists the objects that it has created or
 * destroyed, or whose state it covers.
 */
public sealed interface KeyCommand {
    Requester by();

    /** Any part of the key. */
    ObjectHandle key();

    /** The objects that the command stores. */
    List<NewObject> objects();

    /** The command with its objects in another sealed form. */
    KeyCommand resealed(UnaryOperator<NewObject> reseal);

    /** Whether the decision must wait until the nodes agree on the time. Stopping a key never waits. */
    default boolean needsTime() {
        return switch (this) {
            case AddVersion _ -> true;
            case ReplaceCertificates _ -> false;
            case Apply it ->
                switch (it.change()) {
                    case KeyChange.SetState change -> change.to() == KeyState.ACTIVE;
                    case KeyChange.SetLimits(LimitChange change) ->
                        change instanceof LimitChange.SetLimits set
                                && set.usedToday().isPresent();
                    case KeyChange.CompleteRotation _,
                            KeyChange.AllocateUses _,
                            KeyChange.UseCopy _,
                            KeyChange.UndoRotation _,
                            KeyChange.SetSchedule _,
                            KeyChange.ScheduleDeletion _,
                            KeyChange.DestroyIfDue _ -> true;
                    case KeyChange.RemoveSchedule _,
                            KeyChange.SetHold _,
                            KeyChange.CancelDeletion _,
                            KeyChange.Destroy _,
                            KeyChange.Purge _,
                            KeyChange.Rename _,
                            KeyChange.Edit _,
                            KeyChange.RepeatEdit _,
                            KeyChange.RepeatState _ -> false;
                };
        };
    }

    record Apply(Requester by, ObjectHandle key, KeyChange change) implements KeyCommand {
        @Override
        public List<NewObject> objects() {
            return List.of();
        }

        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return this;
        }
    }

    /**
     * Adds the successor of the current version. A repetition, which has the same objects, changes nothing.
     *
     * @param options empty to take them from the rotation schedule, which must be due
     * @param plan what the objects were generated from; empty if the requester has supplied them
     * @param objects the main part first
     * @param isStaged whether to stage it whatever the schedule says
     */
    record AddVersion(
            Requester by,
            ObjectHandle key,
            Optional<VersionOptions> options,
            Optional<Successor> plan,
            List<NewObject> objects,
            boolean isStaged)
            implements KeyCommand {
        public AddVersion(
                Requester by,
                ObjectHandle key,
                Optional<VersionOptions> options,
                Optional<Successor> plan,
                List<NewObject> objects) {
            this(by, key, options, plan, objects, false);
        }

        List<KeyEdit> edits() {
            return options.map(VersionOptions::edits).orElse(List.of());
        }

        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new AddVersion(
                    by, key, options, plan, objects.stream().map(reseal).toList(), isStaged);
        }
    }

    /**
     * Destroys the certificates of the named version, and stores others. Needs a session.
     *
     * @param objects certificates of the key, and of its issuers
     */
    record ReplaceCertificates(Requester by, ObjectHandle key, List<NewObject> objects) implements KeyCommand {
        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new ReplaceCertificates(by, key, objects.stream().map(reseal).toList());
        }
    }
}
