package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.util.List;

/**
 * Adds versions to keys, changes which version is current, and sets rotation schedules. A new version is one change, and
 * the result has it selected. Methods block, and throw a {@link Refusal}. Not thread-safe.
 */
public record KeyRotation(TokenKeyAccess access, KeyGrants grants) {
    /** Generates the version after the selected one, which must be current. */
    public Key rotate(Key key, Overlap overlap, Staging staging) {
        return rotate(KeyTarget.of(key), nextVersion(key, overlap, staging));
    }

    /** Generates the next version. */
    public Key rotate(KeyTarget key, VersionOptions options) {
        return rotate(key, options, Attributes.NONE, Attributes.NONE);
    }

    /** The new version has these {@linkplain Successor#with attributes} from the start. */
    public Key rotate(KeyTarget key, VersionOptions options, Attributes ofKey, Attributes ofPublicKey) {
        return TokenKeyAccess.keyOf(access.send(
                new KeyRequest.Rotate(access.token().asUser(), key, keepingUsers(options), ofKey, ofPublicKey)));
    }

    /** The options for the version after the selected one. */
    private VersionOptions nextVersion(Key key, Overlap overlap, Staging staging) {
        return new VersionOptions(key.selectedVersion().number(), 0, staging).overlap(overlap);
    }

    /** Has the token stage or refuse a version with which an application would lose the key. */
    VersionOptions keepingUsers(VersionOptions options) {
        return options.keeping(grants.pinned(access.token().scope().slot()));
    }

    /** Adds the version after the selected one, which must be current. */
    public Key addVersion(Key key, SuppliedKey material, Overlap overlap, Staging staging) {
        return addVersion(KeyTarget.of(key), nextVersion(key, overlap, staging), material);
    }

    /**
     * Like {@link #rotate}, with a value that the caller gives and closes. The new version has the same attributes as a
     * generated one. With {@link VersionOptions#ANY_VERSION}, a newest version that has this public key gets the edits
     * instead.
     */
    public Key addVersion(KeyTarget key, VersionOptions options, SuppliedKey material) {
        return addVersions(key, options, List.of(material));
    }

    /** Adds several versions in a row, in one change. */
    Key addVersions(KeyTarget key, VersionOptions options, List<SuppliedKey> versions) {
        KeyScope scope = access.token().asUser();
        List<Template> values = new ObjectCreator(access.token())
                .copies(versions.stream().flatMap(it -> it.templates().stream()).toList());
        return TokenKeyAccess.keyOf(access.send(new KeyRequest.AddVersion(scope, key, keepingUsers(options), values)));
    }

    /** Makes the staged version current and selects it, unless {@link VersionOptions#NEXT} would refuse that version. */
    public Key promote(KeyTarget key) {
        Key changed = access.change(key, promotion());
        return changed.selecting(changed.current());
    }

    /** {@link #promote} as a step of a larger change. */
    public KeyChange promotion() {
        return new KeyChange.Promote(grants.pinned(access.token().scope().slot()));
    }

    /**
     * Makes the staged version current.
     *
     * @param force even if it lacks the certificate, the trust or the limits of the current version
     */
    public Key complete(Key key, Overlap overlap, boolean force) {
        return access.change(
                staged(key).handle(), new KeyChange.CompleteRotation(overlap.millis(), overlap.isChosen(), force));
    }

    /**
     * Makes the {@linkplain #predecessor predecessor} current again. The present version is kept, and decrypts and
     * verifies like any previous one. Only for operators.
     */
    public Key undo(Key key, Overlap overlap) {
        return access.change(
                predecessor(key).handle(),
                new KeyChange.UndoRotation(key.current().number(), overlap.millis(), overlap.isChosen()));
    }

    /** @throws Refusal if the key has no older version */
    public static Key.Version predecessor(Key key) {
        return key.predecessor().orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_UNDOABLE));
    }

    /** @throws Refusal if the key has no staged version */
    public static Key.Version staged(Key key) {
        return key.inStage(Key.Stage.STAGED).orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_STAGED));
    }

    public Key unschedule(Key key) {
        Key changed = access.change(key.current().handle(), new KeyChange.RemoveSchedule());
        if (changed.schedule().isPresent()) {
            throw Refusal.conflict("The key has just been rotated. Try again.");
        }
        return changed;
    }
}
