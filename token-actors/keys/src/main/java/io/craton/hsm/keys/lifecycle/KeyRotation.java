package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Adds versions to keys, changes which version is current, and sets rotation schedules. A version is added only after
 * the one that the caller has seen, so a request can be repeated. Methods block, and throw a {@link Refusal}. Not
 * thread-safe.
 */
public final class KeyRotation {

    private final TokenKeyAccess access;
    private final TokenAccess token;
    private final KeyGrants grants;

    public KeyRotation(TokenKeyAccess access, KeyGrants grants) {
        this.access = access;
        this.token = access.token();
        this.grants = grants;
    }

    /**
     * Generates the next version for a protocol that cannot show a staged one, so it is refused if it would have to wait.
     *
     * @param defaultOverlap applies unless the key's schedule has one
     */
    public Key rotate(Key key, Duration defaultOverlap) {
        return rotate(key, key.overlapOr(defaultOverlap), Staging.REFUSE);
    }

    /** Generates the version after the selected one, which must be current. */
    public Key rotate(Key key, Duration overlap, Staging staging) {
        return rotate(key, nextVersion(key, overlap, staging), Attributes.NONE, Attributes.NONE);
    }

    /**
     * The new version has these {@linkplain Successor#with attributes} from the start.
     *
     * @param options from {@link #nextVersion}
     */
    public Key rotate(Key key, VersionOptions options, Attributes ofKey, Attributes ofPublicKey) {
        return TokenKeyAccess.keyOf(token.inSession(
                session -> new KeyRequest.Rotate(session, key.selected(), options, ofKey, ofPublicKey)));
    }

    /**
     * Decides for every new version of a key whether it is staged. If an application would lose the key, the version is
     * staged or refused, unless an operator insists. The token decides the same for certificates, trust and limits.
     */
    public VersionOptions nextVersion(Key key, Duration overlap, Staging asked) {
        Key.Version seen = key.selectedVersion();
        // The token refuses and records a request without the right.
        boolean locksOut = token.permits(Right.LIFECYCLE, seen.main().attributes())
                && !grants.losingNextVersion(token.scope().slot(), key).isEmpty();
        boolean isForced = asked == Staging.NEVER && token.user().isOperator();
        if (!locksOut || isForced) {
            return new VersionOptions(seen.number(), overlap.toMillis(), asked);
        }
        return switch (asked) {
            case IF_NEEDED, ALWAYS -> new VersionOptions(seen.number(), overlap.toMillis(), Staging.ALWAYS);
            case NEVER, REFUSE, REPLACE -> throw TokenAccess.refusal(KeyRefusal.NEEDS_STAGING);
        };
    }

    /**
     * Like {@link #rotate}, with a value that the caller gives and closes. The new version has the same attributes as a
     * generated one.
     */
    public Key addVersion(Key key, SuppliedKey material, Duration overlap, Staging staging) {
        return addVersion(key, material, overlap, staging, List.of());
    }

    Key addVersion(Key key, SuppliedKey material, Duration overlap, Staging staging, List<KeyEdit> edits) {
        Key.Version seen = key.selectedVersion();
        if (!seen.main().attributes().keyType().equals(Optional.of(material.type()))) {
            throw TokenAccess.refusal(KeyRefusal.OTHER_KIND);
        }
        VersionOptions next = nextVersion(key, overlap, staging);
        Successor like = successor(seen);
        List<Template> parts =
                material.parts(token, it -> it == ObjectClass.PUBLIC_KEY ? like.publicKey() : like.key());
        return TokenKeyAccess.keyOf(token.inSession(session -> new KeyRequest.AddVersion(
                session,
                seen.handle(),
                next.ifVersion(),
                next.overlapMillis(),
                next.staging(),
                new ObjectCreator(token).copies(parts),
                edits)));
    }

    Successor successor(Key.Version seen) {
        return Successor.of(
                        token.object(seen.handle()).attributes(),
                        seen.first(ObjectClass.PUBLIC_KEY)
                                .map(it -> token.object(it.handle()).attributes()),
                        ObjectCreator.randomId())
                .orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_ROTATABLE))
                .validFrom(access.time().today(), seen.totals().created().map(it -> LocalDate.ofEpochDay(it.day())));
    }

    /**
     * Makes the staged version current.
     *
     * @param force even if it lacks the certificate, the trust or the limits of the current version
     */
    public Key complete(Key key, Duration overlap, boolean force) {
        return access.change(staged(key).handle(), new KeyChange.CompleteRotation(overlap.toMillis(), force));
    }

    /**
     * Makes the {@linkplain #predecessor predecessor} current again. The present version is kept, and decrypts and
     * verifies like any previous one. Only for operators.
     */
    public Key undo(Key key, Duration overlap) {
        return access.change(
                predecessor(key).handle(),
                new KeyChange.UndoRotation(key.current().number(), overlap.toMillis()));
    }

    /** @throws Refusal if the key has no older version */
    public static Key.Version predecessor(Key key) {
        return key.predecessor().orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_UNDOABLE));
    }

    /** @throws Refusal if the key has no staged version */
    public static Key.Version staged(Key key) {
        return key.inStage(Key.Stage.STAGED).orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_STAGED));
    }

    /**
     * Rotates the key regularly. This replaces an earlier schedule.
     *
     * @param first the time until the first rotation
     * @param isStaged whether every new version waits for {@link #complete}
     */
    public Key schedule(Key key, Duration every, Duration first, Duration overlap, boolean isStaged) {
        return access.change(
                key.selected(),
                new KeyChange.SetSchedule(every.toMillis(), overlap.toMillis(), isStaged, first.toMillis()));
    }

    public Key unschedule(Key key) {
        Key changed = access.change(key.current().handle(), new KeyChange.RemoveSchedule());
        if (changed.schedule().isPresent()) {
            throw Refusal.conflict("The key has just been rotated. Try again.");
        }
        return changed;
    }
}
