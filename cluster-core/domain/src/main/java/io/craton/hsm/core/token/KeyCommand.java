package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change of a key, which the token's leader decides. The result lists the objects that it has created or
 * destroyed, or whose state it covers.
 */
public sealed interface KeyCommand {
    Requester by();

    /** The objects that the command stores. */
    List<NewObject> objects();

    /** The changes that it may make besides storing them. */
    default Stream<KeyChange> changes() {
        return switch (this) {
            case Apply it -> Stream.of(it.change());
            case Create it -> it.creation().changes();
            case AddVersion it -> it.options().stream().flatMap(options -> options.then().stream());
            case ChangeSecret it -> it.change().changes();
            case ReplaceCertificates it -> it.then().stream();
            case Configure _ -> Stream.empty();
        };
    }

    /** The command with its objects in another sealed form. */
    KeyCommand resealed(UnaryOperator<NewObject> reseal);

    /** Whether the decision must wait until the nodes agree on the time. Stopping a key never waits. */
    default boolean needsTime() {
        return this instanceof AddVersion
                || (this instanceof ChangeSecret it && it.change() instanceof SecretChange.Write)
                || changes().flatMap(KeyChange::steps).anyMatch(KeyCommand::needsTime);
    }

    private static boolean needsTime(KeyChange.Single step) {
        return switch (step) {
            case KeyChange.SetState change -> change.to() == KeyState.ACTIVE;
            case KeyChange.SetLimits(LimitChange change) ->
                change instanceof LimitChange.SetLimits set && set.usedToday().isPresent();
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
                    KeyChange.DestroyObject _,
                    KeyChange.RemoveValue _,
                    KeyChange.SetAttributes _,
                    KeyChange.MarkFetched _,
                    KeyChange.Purge _,
                    KeyChange.OfDeleted _,
                    KeyChange.Rename _,
                    KeyChange.AssignAlias _,
                    KeyChange.Edit _,
                    KeyChange.RepeatEdit _,
                    KeyChange.RepeatState _ -> false;
        };
    }

    /** A command that names a key. */
    sealed interface OfKey extends KeyCommand {
        KeyTarget target();
    }

    /** Stores the first version of a key, unless another key has its name or ID. Needs a session. */
    record Create(Requester by, List<NewObject> objects, KeyCreation creation) implements KeyCommand {
        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new Create(by, objects.stream().map(reseal).toList(), creation);
        }
    }

    /**
     * Needs a session.
     *
     * @param objects the data object that the change may store; none if the requester may not create it
     */
    record ChangeSecret(Requester by, KeyTarget target, SecretChange change, List<NewObject> objects) implements OfKey {
        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new ChangeSecret(
                    by, target, change, objects.stream().map(reseal).toList());
        }
    }

    /** Changes a setting of the token. Needs a session. */
    record Configure(Requester by, KeySettings.Change change) implements KeyCommand {
        @Override
        public List<NewObject> objects() {
            return List.of();
        }

        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return this;
        }
    }

    record Apply(Requester by, KeyTarget target, KeyChange change) implements OfKey {
        public Apply(Requester by, ObjectHandle key, KeyChange change) {
            this(by, KeyTarget.of(key), change);
        }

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
     * Adds the successor of the current version. A repetition, which has the same objects, changes nothing. If the newest
     * version already has the supplied public key, it takes the place of the new one.
     *
     * @param options empty to take them from the rotation schedule, which must be due
     * @param plan what the objects were made from; refused as CHANGED if it is out of date
     * @param objects the main part first. Each further private or secret key begins a further version. A node that could make none sends the command all the same, to get the result of
     *     an earlier attempt or a refusal that is true. NO_NEW_VALUE says that there is neither.
     * @param isSupplied whether the requester has given the value
     * @param isStaged whether to stage it whatever the schedule says
     */
    record AddVersion(
            Requester by,
            KeyTarget target,
            Optional<VersionOptions> options,
            Optional<Successor> plan,
            List<NewObject> objects,
            boolean isSupplied,
            boolean isStaged)
            implements OfKey {
        public AddVersion(
                Requester by,
                ObjectHandle key,
                Optional<VersionOptions> options,
                Optional<Successor> plan,
                List<NewObject> objects) {
            this(by, KeyTarget.of(key), options, plan, objects, plan.isEmpty(), false);
        }

        public List<KeyEdit> edits() {
            return options.map(VersionOptions::edits).orElse(List.of());
        }

        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new AddVersion(
                    by, target, options, plan, objects.stream().map(reseal).toList(), isSupplied, isStaged);
        }
    }

    /**
     * Destroys the certificates of the named version, and stores others. Needs a session.
     *
     * @param objects certificates of the key, and of its issuers
     * @param then changes of that version that are made together with it
     */
    record ReplaceCertificates(Requester by, KeyTarget target, List<NewObject> objects, List<KeyChange> then)
            implements OfKey {
        public ReplaceCertificates(Requester by, KeyTarget target, List<NewObject> objects) {
            this(by, target, objects, List.of());
        }

        @Override
        public KeyCommand resealed(UnaryOperator<NewObject> reseal) {
            return new ReplaceCertificates(
                    by, target, objects.stream().map(reseal).toList(), then);
        }
    }
}
