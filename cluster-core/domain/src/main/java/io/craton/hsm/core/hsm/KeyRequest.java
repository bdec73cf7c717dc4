package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NamePage;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.Template;
import java.util.List;
import java.util.Optional;

/**
 * A request about whole {@linkplain Key keys}. It names a key by a selector, or by the handle of any part. The token checks the
 * caller's grants; a key that they hide does not exist. A refusal may have a {@link KeyRefusal} as its reason.
 *
 * <p>A change in a session needs a read-write session, and the user's login if a part of the key is private. Like every
 * change, it happens once for each request number. To create a key whose name must be free, see {@link
 * KeyCreation}.
 */
public sealed interface KeyRequest<R> extends HsmRequest.AboutKeys<R> {
    KeyScope scope();

    /** A request that changes one key. */
    sealed interface Changing extends KeyRequest<KeyChangeResult> {
        KeyTarget target();
    }

    /** A request that changes a key which the caller has read. */
    sealed interface ChangingKnown extends Changing {
        ObjectHandle key();

        @Override
        default KeyTarget target() {
            return KeyTarget.of(key());
        }
    }

    /**
     * Refused as {@link KeyRefusal#AMBIGUOUS} if the caller sees several keys or versions with that name or ID.
     */
    record Find(KeyScope scope, KeySelector selector, Freshness freshness) implements KeyRequest<Key> {
        public Find(KeyScope scope, KeySelector selector) {
            this(scope, selector, Freshness.LATEST);
        }
    }

    /** How recent the description of a key must be. Only {@link #LATEST} always needs a leadership check. */
    enum Freshness {
        LATEST,
        /** The caller is about to use the key. The node caches the answer; see {@link HsmService#cachedAnswer}. */
        FOR_USE
    }

    /**
     * @param labelPart text that a label must contain, ignoring case, or a whole ID in hexadecimal; empty for all keys
     * @param after {@link FoundObjects#START}, or where the previous page has ended
     */
    record ListPage(KeyScope scope, KeyGroup group, String labelPart, ObjectHandle after, int limit)
            implements KeyRequest<KeyPage> {}

    /** See {@link KeyQuestion.ListNames}. */
    record ListNames(KeyScope scope, NameKind kind, String folder, HandleIndex.Entry after)
            implements KeyRequest<NamePage> {}

    /** Lists single objects, whichever key they belong to. */
    record ListObjects(KeyScope scope, ObjectQuery query) implements KeyRequest<ObjectPage> {}

    /** What operators can bring back. Refused for anyone else. */
    record ListDeleted(KeyScope scope, Optional<String> name, ObjectHandle after) implements KeyRequest<DeletedPage> {}

    /**
     * Finds the objects that have a value as their CKA_UNIQUE_ID, their label, or a term of their metadata. The time does not
     * depend on the size of the token. The result can include other objects.
     *
     * @param term empty for all objects
     */
    record Search(KeyScope scope, Octets term, ObjectHandle after) implements KeyRequest<SearchPage> {}

    /**
     * The first page of a {@link Search} for an object that the caller is about to use. It is faster, and the node caches a page with results.
     */
    record LookUp(KeyScope scope, Octets term) implements KeyRequest<SearchPage> {}

    /** Also answered for a destroyed key. It contains nothing that the PIN protects. */
    record ReadState(KeyScope scope, ObjectHandle key) implements KeyRequest<KeyStatus> {}

    /** The counts include all uses that reachable nodes have completed before. */
    record ReadLimits(KeyScope scope, ObjectHandle part) implements KeyRequest<LimitStatus> {}

    /**
     * Answered when the change is in force on every node. Unless it {@linkplain KeyScope#canBeUser is the user}, an
     * operator can only change the state and the limits.
     */
    record Change(KeyScope scope, KeyTarget target, KeyChange change) implements Changing {
        public Change(KeyScope scope, ObjectHandle key, KeyChange change) {
            this(scope, KeyTarget.of(key), change);
        }
    }

    /** @param object the data object that the change may store, with the label that a new secret gets */
    record ChangeSecret(KeyScope scope, KeyTarget target, SecretChange change, Attributes object) implements Changing {}

    /**
     * A request that adds a version to a key. The node asks the leader for a plan, makes the objects, and sends one
     * command. The result has the new version selected.
     */
    sealed interface Adding extends Changing {
        VersionOptions options();
    }

    /** Generates the next version. See {@link io.craton.hsm.core.key.Successor#with} for the attributes. */
    record Rotate(KeyScope scope, KeyTarget target, VersionOptions options, Attributes ofKey, Attributes ofPublicKey)
            implements Adding {
        public Rotate(SessionHandle session, ObjectHandle key, int ifVersion, long overlapMillis, Staging staging) {
            this(
                    KeyScope.of(session),
                    KeyTarget.of(key),
                    new VersionOptions(ifVersion, overlapMillis, staging),
                    Attributes.NONE,
                    Attributes.NONE);
        }
    }

    /**
     * Stores the next version from a given value. A key gets its public key, and the other attributes of a generated
     * version. The token sets the labels.
     *
     * @param templates a private key with its certificates, a secret key, or a data object. Further keys become further
     *     versions, with {@link VersionOptions#ofHistory}.
     */
    record AddVersion(KeyScope scope, KeyTarget target, VersionOptions options, List<Template> templates)
            implements Adding {
        public AddVersion(
                SessionHandle session,
                ObjectHandle key,
                int ifVersion,
                long overlapMillis,
                Staging staging,
                List<Template> templates) {
            this(
                    KeyScope.of(session),
                    KeyTarget.of(key),
                    new VersionOptions(ifVersion, overlapMillis, staging),
                    templates);
        }

        @Override
        public void close() {
            templates.forEach(Template::close);
        }
    }

    /**
     * Unwraps a private or secret key, and stores it together with its public key. It needs the same rights as {@link
     * HsmRequest.UnwrapKey}. The result lists the new objects, the main part first.
     *
     * @param publicKey the attributes of the public key besides its value
     * @param kind the type and size that the key must have, as {@link KeySpec#describe} has them; refused with
     *     KEY_SIZE_RANGE otherwise. Empty for any size.
     * @param predecessor present to store the key like {@link AddVersion}, which also chooses the attributes
     */
    record Unwrap(
            SessionHandle session,
            OperationSpec use,
            Octets wrapped,
            Attributes key,
            Attributes publicKey,
            String kind,
            Optional<Predecessor> predecessor,
            Optional<KeyCreation> creation)
            implements KeyRequest<List<ObjectHandle>>, HsmRequest.WithKey, HsmRequest.Creating<List<ObjectHandle>> {
        public Unwrap(
                SessionHandle session,
                OperationSpec use,
                Octets wrapped,
                Attributes key,
                Attributes publicKey,
                String kind,
                Optional<Predecessor> predecessor) {
            this(session, use, wrapped, key, publicKey, kind, predecessor, Optional.empty());
        }

        @Override
        public Unwrap asKey(KeyCreation given) {
            return new Unwrap(session, use, wrapped, key, publicKey, kind, predecessor, Optional.of(given));
        }

        @Override
        public KeyScope scope() {
            return KeyScope.of(session);
        }
    }

    /**
     * An operator makes a key of the token's device a key of the token. The result lists the new objects, the main part
     * first. The key in the device is never changed, and stays there when these objects are destroyed.
     *
     * @param label of the key in the device; empty for any
     * @param id its CKA_ID in the device; empty for any
     * @param changes of the key's attributes in the token, as C_SetAttributeValue allows them
     */
    record Adopt(SessionHandle session, Octets label, Octets id, Attributes changes, Optional<KeyCreation> creation)
            implements KeyRequest<List<ObjectHandle>>, HsmRequest.Creating<List<ObjectHandle>> {
        public Adopt(SessionHandle session, Octets label, Octets id, Attributes changes) {
            this(session, label, id, changes, Optional.empty());
        }

        @Override
        public Adopt asKey(KeyCreation given) {
            return new Adopt(session, label, id, changes, Optional.of(given));
        }

        @Override
        public KeyScope scope() {
            return KeyScope.of(session);
        }
    }

    /**
     * The key that gets a new version.
     *
     * @param keepsSize whether that must have the size of the current one
     */
    record Predecessor(KeyTarget target, VersionOptions options, boolean keepsSize) {}

    /**
     * Replaces the certificates of the named version in one change.
     *
     * @param certificates those with its public key become its parts, and get a missing label or ID from the former
     *     certificate or the key. The others are stored as issuers. Empty to remove the certificates.
     * @param then changes of that version that are made together with it
     */
    record ReplaceCertificates(KeyScope scope, KeyTarget target, List<Template> certificates, List<KeyChange> then)
            implements Changing {
        @Override
        public void close() {
            certificates.forEach(Template::close);
        }
    }

    /**
     * A node carries out the scheduled rotation of a key.
     *
     * @param isStaged whether to stage the version whatever the schedule says
     */
    record RotateIfDue(SlotId slot, ObjectHandle key, boolean isStaged) implements ChangingKnown {
        public RotateIfDue(SlotId slot, ObjectHandle key) {
            this(slot, key, false);
        }

        @Override
        public KeyScope scope() {
            return KeyScope.of(slot);
        }
    }

    /** The settings of the token that apply to the caller. */
    record ReadSettings(KeyScope scope) implements KeyRequest<KeySettings> {}

    /** Changes a setting of the token. The result has no key. */
    record Configure(KeyScope scope, KeySettings.Change change) implements KeyRequest<KeyChangeResult> {}

    record ListDue(SlotId slot, HandleIndex.Entry after) implements KeyRequest<DueKeys> {
        @Override
        public KeyScope scope() {
            return KeyScope.of(slot);
        }
    }

    /**
     * Whether the stateful keys of a token may sign. Refused: TOKEN_NOT_INITIALIZED.
     *
     * @param change turns it on or off first; a signature that has its one-time key by then still completes
     */
    record StatefulSigning(SlotId slot, Optional<Boolean> change) implements KeyRequest<Boolean> {
        @Override
        public KeyScope scope() {
            return KeyScope.of(slot);
        }
    }
}
