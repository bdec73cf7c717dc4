package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.aws.AwsRefusal;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.ConstraintsChanged;
import io.craton.hsm.core.usage.KeyUser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides the changes of the constraints and the texts of keys. Pure. */
record EditDecisions(TokenKeys keys, long nowMillis) {
    /** Decides {@link KeyChange.Edit} for the key of an object that the requester sees. */
    Decision<TokenEvent> edit(KeyAccess access, ObjectHandle object, KeyChange.Edit change) {
        List<KeyEdit> edits = change.edits();
        if (edits.size() > KeyEdit.MAX_AT_ONCE) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        ObjectHandle named = keys.mainOf(object);
        List<ObjectHandle> constrained = constrained(named, edits);
        List<ObjectHandle> described = described(named, change);
        List<ObjectHandle> mains = Stream.concat(constrained.stream(), described.stream())
                .distinct()
                .toList();
        Right[] rights = KeyEdits.rightsFor(edits).toArray(Right[]::new);
        Optional<Decision<TokenEvent>> denied = access.refusal(mains, rights)
                .or(() -> keys.state()
                        .policy()
                        .checkStored(KeyEdits.applied(edits, Attributes.NONE))
                        .map(Decision::refused));
        if (denied.isPresent()) {
            return denied.get();
        }
        List<ConstraintsChanged.Entry> entries = mains.stream()
                .flatMap(main -> entries(
                        main,
                        stamped(
                                main,
                                edited(main, edits, main.equals(named)),
                                described.contains(main) ? edits : List.of())))
                .toList();
        Optional<KeyRefusal> refusal = obstacle(access.by().user(), named)
                .or(() -> blockedDeletion(access.by().user(), named, edits))
                .or(() -> unprotectable(constrained, edits))
                .or(() -> problem(named, edits))
                .or(() -> described.stream()
                        .flatMap(main -> textProblem(main, edits).stream())
                        .findFirst());
        if (refusal.isPresent()) {
            return Decision.refused(refusal.get());
        }
        if (!hasRemovedGrants(named, edits)) {
            return Decision.refused(AwsRefusal.NO_SUCH_GRANT);
        }
        List<TokenEvent> events =
                Stream.concat(event(entries, true), rewritten(described, edits)).toList();
        return new Decision.Accepted<>(events, new Result.Objects(mains));
    }

    private boolean hasRemovedGrants(ObjectHandle main, List<KeyEdit> edits) {
        return edits.stream()
                .allMatch(edit -> !(edit instanceof KeyEdit.RemoveAwsGrant(String id))
                        || keys.part(main)
                                .flatMap(it -> AwsPolicy.of(it.attributes()))
                                .filter(it -> it.grants().containsKey(id))
                                .isPresent());
    }

    /** Adds the time if the constraints of the version itself change, or if these edits change its texts. */
    private Constraints stamped(ObjectHandle main, Constraints after, List<KeyEdit> edits) {
        Attributes before = keys.part(main).map(Part::attributes).orElse(Attributes.NONE);
        boolean isSame =
                after.ofVersion().equals(states().of(main).constraints().ofVersion())
                        && KeyEdits.applied(edits, before).equals(before);
        return isSame ? after : after.editedAt(nowMillis);
    }

    /** The event that records the time of another change of a version. */
    Stream<TokenEvent> stamping(ObjectHandle main) {
        return event(
                entries(main, states().of(main).constraints().editedAt(nowMillis))
                        .toList(),
                true);
    }

    /** The main parts whose constraints the edits concern, oldest first. */
    private List<ObjectHandle> constrained(ObjectHandle named, List<KeyEdit> edits) {
        if (edits.stream().anyMatch(KeyEdit.OfKey.class::isInstance)) {
            return keys.seriesOf(named).stream().map(VersionRecord::key).toList();
        }
        return edits.stream().anyMatch(KeyEdit.OfVersion.class::isInstance) ? List.of(named) : List.of();
    }

    /** The main parts whose texts the edits concern. A staged version has already inherited the old ones. */
    private List<ObjectHandle> described(ObjectHandle named, KeyChange.Edit change) {
        if (change.edits().stream().noneMatch(KeyEdit.OfText.class::isInstance)) {
            return List.of();
        }
        List<VersionRecord> series = keys.seriesOf(named);
        return change.describesVersion()
                ? List.of(named)
                : series.stream()
                        .filter(it -> it.stage() != Key.Stage.PREVIOUS || it.equals(series.getLast()))
                        .map(VersionRecord::key)
                        .toList();
    }

    private Optional<KeyRefusal> obstacle(KeyUser by, ObjectHandle main) {
        if (keys.part(main)
                .filter(it -> !it.isKey() && !it.is(ObjectClass.DATA))
                .isPresent()) {
            return Optional.of(KeyRefusal.NOT_A_KEY);
        }
        return Optional.of(KeyRefusal.DISABLED_BY_OPERATOR).filter(_ -> keys.isHeldAgainst(main, by));
    }

    private Optional<KeyRefusal> blockedDeletion(KeyUser by, ObjectHandle main, List<KeyEdit> edits) {
        return edits.contains(new KeyEdit.DeletionProtection(true))
                ? keys.deletionByOperator(main, by)
                : Optional.empty();
    }

    /** Approvals would not protect a public key, a stored secret, or a copy, whose original has the same value. */
    private Optional<KeyRefusal> unprotectable(List<ObjectHandle> mains, List<KeyEdit> edits) {
        boolean isUnprotectable = edits.contains(new KeyEdit.ApprovalRequired(true))
                && !mains.stream()
                        .allMatch(main -> keys.part(main)
                                .map(Part::attributes)
                                .filter(it -> it.objectClass()
                                                .filter(ObjectClass::holdsKeyMaterial)
                                                .isPresent()
                                        && keys.originalOf(main).isEmpty())
                                .isPresent());
        return Optional.of(KeyRefusal.CANNOT_NEED_APPROVAL).filter(_ -> isUnprotectable);
    }

    /** A minimum that is already above the current version, as after half an import, does not block other edits. */
    private Optional<KeyRefusal> problem(ObjectHandle named, List<KeyEdit> edits) {
        int current = keys.inStage(named, Key.Stage.CURRENT)
                .orElseGet(() -> keys.seriesOf(named).getLast())
                .number();
        KeyConstraints chosen = KeyEdits.applied(edits, KeyConstraints.NONE);
        return Math.max(chosen.minDecryptionVersion(), chosen.minEncryptionVersion()) > Math.max(1, current)
                ? Optional.of(KeyRefusal.INVALID_MINIMUM)
                : KeyEdits.problem(edited(named, edits, true));
    }

    private Optional<KeyRefusal> textProblem(ObjectHandle main, List<KeyEdit> edits) {
        Attributes before = keys.part(main).map(Part::attributes).orElse(null);
        if (before == null) {
            return Optional.of(KeyRefusal.NO_LOGIN);
        }
        return before.flag(AttributeType.MODIFIABLE)
                ? sizeProblem(KeyEdits.applied(edits, before))
                : Optional.of(KeyRefusal.NOT_MODIFIABLE);
    }

    /** Why an object cannot have the texts that edits have given it, if so. */
    static Optional<KeyRefusal> sizeProblem(Attributes edited) {
        if (!AwsPolicy.isValid(edited.bytes(AttributeType.VENDOR_AWS_POLICY).orElse(Octets.EMPTY))) {
            return Optional.of(KeyRefusal.TOO_MANY_AWS_GRANTS);
        }
        return KeyTags.isValid(edited.bytes(AttributeType.VENDOR_TAGS).orElse(Octets.EMPTY))
                        && ObjectRules.fitsOneObject(edited)
                ? Optional.empty()
                : Optional.of(KeyRefusal.TOO_MANY_TAGS);
    }

    private Stream<TokenEvent> rewritten(List<ObjectHandle> mains, List<KeyEdit> edits) {
        List<StoredObject> objects = new ArrayList<>();
        for (ObjectHandle main : mains) {
            Attributes before = keys.part(main).orElseThrow().attributes();
            Attributes after = KeyEdits.applied(edits, before);
            if (!after.equals(before)) {
                objects.add(
                        keys.reader().withAttributes(keys.state().object(main).orElseThrow(), after));
            }
        }
        return objects.isEmpty() ? Stream.empty() : Stream.of(new TokenEvent.AttributesChanged(List.copyOf(objects)));
    }

    /** Decides {@link KeyChange.RepeatEdit}. The backup may lack the version that a minimum names. */
    Decision<TokenEvent> repeat(ObjectHandle object, KeyEdit edit) {
        List<KeyEdit> edits = List.of(edit);
        List<ConstraintsChanged.Entry> entries = constrained(keys.mainOf(object), edits).stream()
                .flatMap(main -> {
                    Constraints before = states().of(main).constraints();
                    Constraints after = edited(main, edits, true);
                    KeyConstraints key = before.ofKey().tightenedBy(after.ofKey());
                    return entries(
                            main,
                            new Constraints(key, before.ofVersion().and(after.ofVersion()), before.editedMillis()));
                })
                .toList();
        return new Decision.Accepted<>(event(entries, true).toList(), Result.NOTHING);
    }

    /** Records in a new version of a secret that the versions before {@code oldest} are gone. */
    Decision<TokenEvent> beginningAt(ObjectHandle newest, int oldest) {
        Constraints before = states().of(newest).constraints();
        KeyConstraints lowest =
                KeyEdits.applied(List.of(new KeyEdit.MinDecryptionVersion(oldest)), KeyConstraints.NONE);
        Constraints after =
                new Constraints(before.ofKey().tightenedBy(lowest), before.ofVersion(), before.editedMillis());
        return new Decision.Accepted<>(
                event(entries(newest, after).toList(), false).toList(), Result.NOTHING);
    }

    /** @param isNamed whether the edits of a single version apply to this one */
    private Constraints edited(ObjectHandle main, List<KeyEdit> edits, boolean isNamed) {
        Constraints before = states().of(main).constraints();
        KeyConstraints key = KeyEdits.applied(edits, before.ofKey());
        VersionConstraints version =
                isNamed ? KeyEdits.applied(edits, before.ofVersion(), nowMillis) : before.ofVersion();
        return new Constraints(key, version.following(key, keys.versionOf(main).number()), before.editedMillis());
    }

    private Stream<ConstraintsChanged.Entry> entries(ObjectHandle main, Constraints constraints) {
        return keys.keysOf(main)
                .filter(part -> !states().of(part).constraints().equals(constraints))
                .map(part -> new ConstraintsChanged.Entry(part, constraints));
    }

    /**
     * The constraints of a new version. It inherits those of the key and the permitted operations.
     *
     * @param previous {@link Constraints#NONE} for the first version
     */
    Constraints ofNewVersion(Constraints previous, Part main, int number, List<KeyEdit> edits) {
        KeyConstraints key = KeyEdits.applied(edits, previous.ofKey());
        List<KeyEdit> inherited = new ArrayList<>(
                List.of(new KeyEdit.PermittedOperations(previous.ofVersion().permitted())));
        if (key.versionLifetimeMillis() > 0) {
            long end = Math.min(nowMillis + key.versionLifetimeMillis(), KeyEdit.MAX_MILLIS);
            inherited.add(main.isKey() ? new KeyEdit.Expires(end) : new KeyEdit.SoftDeletionAt(end));
        }
        inherited.addAll(edits);
        return new Constraints(
                key,
                KeyEdits.applied(inherited, VersionConstraints.NONE, nowMillis).following(key, number));
    }

    /** The event that gives new objects their constraints, if they have any. Certificates have none. */
    static Stream<TokenEvent> recording(List<Part> created, Constraints constraints) {
        return event(
                created.stream()
                        .filter(part ->
                                !constraints.equals(Constraints.NONE) && (part.isKey() || part.is(ObjectClass.DATA)))
                        .map(part -> new ConstraintsChanged.Entry(part.handle(), constraints))
                        .toList(),
                false);
    }

    private static Stream<TokenEvent> event(List<ConstraintsChanged.Entry> entries, boolean revokes) {
        return entries.isEmpty() ? Stream.empty() : Stream.of(new ConstraintsChanged(entries, revokes));
    }

    private KeyStates states() {
        return keys.state().lifecycles().states();
    }
}
