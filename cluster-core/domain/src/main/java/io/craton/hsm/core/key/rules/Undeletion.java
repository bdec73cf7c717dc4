package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.DeletedObject;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides an operator's change of a deleted key: bringing it back, or erasing it. */
record Undeletion(KeyTransaction transaction) {
    /** PKCS#11 programs destroy the parts of a key one by one. Those that went this close to each other belong together. */
    private static final long TOGETHER_MILLIS = TimeUnit.MINUTES.toMillis(1);

    Outcome<Result> decide(ObjectHandle object, KeyChange.OfDeleted change) {
        if (!transaction.access().by().user().isOperator()) {
            return Outcome.refused(KeyRefusal.OPERATORS_ONLY);
        }
        Deletion deletion = deleted().deletionOf(object).orElse(null);
        if (deletion == null || transaction.clock().hasReached(deletion.eraseMillis())) {
            return Outcome.refused(KeyRefusal.NOT_AMONG_DELETED);
        }
        List<Deletion> all = withParts(deletion);
        List<ObjectHandle> objects =
                all.stream().flatMap(it -> it.objects().stream()).toList();
        objects.forEach(it -> transaction.name(keys().deletedPart(it)));
        Outcome<?> done = switch (change) {
            case KeyChange.Undelete it -> undelete(deletion, objects, it.name());
            case KeyChange.Erase _ ->
                write(
                        object,
                        Stream.of(new TokenEvent.DeletionsErased(
                                all.stream().map(Deletion::id).toList(), true)));
        };
        return done.map(_ -> {
            transaction.report(new KeyReport.Changed(deletion.id(), change, objects));
            return new Result.Objects(objects);
        });
    }

    /** The deletion, and those of the public keys and certificates that belonged to its key. */
    private List<Deletion> withParts(Deletion deletion) {
        Stream<Deletion> parts = Stream.concat(
                        recordOf(deletion.id()).parts().stream().map(PartRecord::part),
                        deleted().byMain().members(deletion.id().value()))
                .flatMap(part -> deleted().deletionOf(part).stream())
                .filter(it -> it.objects().size() == 1
                        && Math.abs(it.by().atMillis() - deletion.by().atMillis()) <= TOGETHER_MILLIS);
        return Stream.concat(Stream.of(deletion), parts)
                .distinct()
                .limit(Key.MAX_PARTS)
                .toList();
    }

    private Outcome<?> undelete(Deletion deletion, List<ObjectHandle> objects, Optional<String> name) {
        TokenKeys before = keys();
        ObjectHandle main = deletion.id();
        if (!before.state().hasDataKey()) {
            return Outcome.refused(KeyRefusal.NO_LOGIN);
        }
        if (before.state().objects().size() + objects.size() > TokenLimits.MAX_OBJECTS) {
            return Outcome.refused(KeyRefusal.TOO_LARGE);
        }
        DeletedObject record = recordOf(main);
        List<VersionRecord> others = record.version()
                .map(it -> before.versions().inSeries(it.series()))
                .orElse(List.of());
        boolean lacksKey = others.isEmpty()
                && record.version()
                        .filter(it -> it.stage() != Key.Stage.CURRENT)
                        .isPresent();
        boolean lacksTarget = before.deletedPart(main).aliasOf().stream()
                .anyMatch(uid -> before.withUid(Octets.utf8(uid)).findAny().isEmpty());
        List<ObjectHandle> originals = objects.stream()
                .flatMap(it -> recordOf(it).original().stream())
                .filter(it -> !objects.contains(it))
                .toList();
        if (lacksKey || lacksTarget || !originals.stream().allMatch(this::exists)) {
            return Outcome.refused(KeyRefusal.UNDELETE_KEY_FIRST);
        }
        if (!originals.stream().allMatch(before::hasValue)) {
            return Outcome.refused(KeyRefusal.NO_VALUE);
        }
        if (name.isPresent() && !others.isEmpty()) {
            return Outcome.refused(KeyRefusal.RENAME_WHOLE_KEY);
        }
        List<PartRecord> parts = objects.stream()
                .flatMap(it -> recordOf(it).parts().stream())
                .distinct()
                .toList();
        return write(
                        main,
                        Stream.of(new TokenEvent.ObjectsUndeleted(
                                objects, transaction.clock().epoch())))
                .flatMap(_ -> KeyTransaction.each(parts, this::rejoin))
                .flatMap(_ -> write(main, objects.stream().flatMap(this::compromisedMeanwhile)))
                .flatMap(_ -> others.isEmpty() ? Outcome.done(Result.NOTHING) : join(main, others, deletion))
                .flatMap(_ -> name.map(it -> transaction.apply(main, new KeyChange.Rename(it)))
                        .orElseGet(() -> Outcome.done(Result.NOTHING)))
                .flatMap(_ -> Outcome.enforce(new NameDecisions(keys())
                        .returnRefusal(main, deletion.by().atMillis())))
                .flatMap(_ -> withoutNamesakes(main, objects, deletion));
    }

    /** While it was deleted, an operator may have marked another key with its value. */
    private Stream<TokenEvent> compromisedMeanwhile(ObjectHandle object) {
        TokenKeys keys = keys();
        return keys.part(object).filter(it -> it.is(ObjectClass.PRIVATE_KEY) || it.is(ObjectClass.SECRET_KEY)).stream()
                .flatMap(it -> Stream.concat(keys.sharingValueWith(it), keys.withValueOf(object)))
                .filter(other -> !other.equals(object)
                        && keys.state()
                                .outline(other)
                                .flatMap(StoredObject::material)
                                .isPresent())
                .flatMap(other -> keys.state().lifecycles().states().of(other).last().stream())
                .filter(it -> it.to() == KeyState.COMPROMISED && it.by().user().isOperator())
                .limit(1)
                .map(it -> new TokenEvent.KeyStatesChanged(
                        keys.keysOf(object).toList(), it, StateChange.Effect.IMMEDIATE));
    }

    /** A public key or certificate that another key has adopted meanwhile stays there. */
    private Outcome<Result> rejoin(PartRecord part) {
        TokenKeys keys = keys();
        boolean isFree = exists(part.part())
                && exists(part.main())
                && keys.recordOf(part.main()).isEmpty()
                && keys.companionsOf(part.main()).size() < Key.MAX_PARTS - 1
                && keys.state()
                        .outline(keys.mainOf(part.part()))
                        .flatMap(StoredObject::material)
                        .isEmpty();
        if (!isFree) {
            return Outcome.done(Result.NOTHING);
        }
        // A rotation may have given the label of the part to another version.
        Stream<TokenEvent> relabelled = keys.hasSeveralVersions(part.main())
                ? labelled(
                        List.of(part.part()),
                        keys.part(part.main()).orElseThrow().label())
                : Stream.empty();
        return write(
                part.main(), Stream.concat(Stream.of(new TokenEvent.PartsRecorded(List.of(part), true)), relabelled));
    }

    /** Fits a single version into its key, which may have been renamed, rotated or stopped since. */
    private Outcome<Result> join(ObjectHandle main, List<VersionRecord> others, Deletion deletion) {
        TokenKeys keys = keys();
        VersionRecord own = keys.versionOf(main);
        VersionRecord current = others.stream()
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .findFirst()
                .orElseGet(others::getLast);
        // A version without a value keeps the number of a secret's destroyed version.
        Optional<VersionRecord> standIn =
                others.stream().filter(it -> it.number() == own.number()).findFirst();
        if (standIn.filter(VersionRecord::hasValue).isPresent()
                || (standIn.isEmpty() && others.size() >= VersionLedger.MAX_VERSIONS)) {
            return Outcome.refused(standIn.isPresent() ? KeyRefusal.LABEL_IN_USE : KeyRefusal.TOO_MANY_VERSIONS);
        }
        boolean staysStaged = own.stage() == Key.Stage.STAGED
                && own.number() > current.number()
                && others.stream().noneMatch(it -> it.stage() == Key.Stage.STAGED);
        VersionRecord place = standIn.orElseGet(() -> new VersionRecord(
                main,
                own.series(),
                own.number(),
                staysStaged ? Key.Stage.STAGED : Key.Stage.PREVIOUS,
                own.content(),
                own.sinceMillis(),
                Optional.empty(),
                own.number()));
        Octets name = keys.member(current).orElseThrow().name();
        return write(
                main,
                Stream.of(
                                Stream.of(RotationRules.recording(new VersionRecord(
                                        main,
                                        own.series(),
                                        own.number(),
                                        place.stage(),
                                        own.content(),
                                        place.sinceMillis(),
                                        place.schedule(),
                                        place.lastNumber()))),
                                labelled(
                                        keys.partsOf(main),
                                        place.stage() == Key.Stage.CURRENT
                                                ? name
                                                : VersionLabels.labelOf(name, own.number())),
                                restrictedLike(current, others, main, deletion),
                                standIn.stream()
                                        .<TokenEvent>map(it -> new TokenEvent.PartsDestroyed(List.of(it.key()))))
                        .flatMap(Function.identity()));
    }

    private Stream<TokenEvent> restrictedLike(
            VersionRecord current, List<VersionRecord> others, ObjectHandle main, Deletion deletion) {
        TokenKeys keys = keys();
        KeyStates states = keys.state().lifecycles().states();
        StateRecord ofKey = states.of(current.key());
        List<ObjectHandle> parts = keys.keysOf(main).toList();
        KeyConstraints settings = ofKey.constraints().ofKey();
        Constraints own = states.of(main).constraints();
        Constraints constraints = new Constraints(
                settings,
                own.ofVersion().following(settings, keys.versionOf(main).number()),
                own.editedMillis());
        Stream<TokenEvent> stops = others.stream()
                .flatMap(it -> states.of(it.key()).last().stream())
                .filter(it -> it.to() != KeyState.ACTIVE
                        && it.atMillis() >= deletion.by().atMillis())
                .distinct()
                .map(it -> new TokenEvent.KeyStatesChanged(parts, it, StateChange.Effect.IMMEDIATE));
        Stream<TokenEvent> holds = ofKey.holds().stream()
                .filter(KeyHold::isOnWholeKey)
                .map(it -> new TokenEvent.HoldChanged(parts, it, true));
        TokenEvent constrained = new TokenEvent.ConstraintsChanged(
                parts.stream()
                        .map(it -> new TokenEvent.ConstraintsChanged.Entry(it, constraints))
                        .toList(),
                true);
        return Stream.concat(Stream.of(constrained), Stream.concat(stops, holds));
    }

    private Stream<TokenEvent> labelled(List<ObjectHandle> objects, Octets label) {
        TokenKeys keys = keys();
        List<StoredObject> changed = objects.stream()
                .map(it -> keys.part(it).orElseThrow())
                .filter(it ->
                        !it.label().isEmpty() && !label.isEmpty() && !it.label().equals(label))
                .map(it -> keys.reader()
                        .withAttributes(
                                keys.state().object(it.handle()).orElseThrow(),
                                it.attributes().toBuilder()
                                        .put(AttributeType.LABEL, label)
                                        .build()))
                .toList();
        return changed.isEmpty() ? Stream.empty() : Stream.of(new TokenEvent.AttributesChanged(changed));
    }

    /** An alias or a copy whose name has been taken stays deleted, and does not keep its key from coming back. */
    private Outcome<Result> withoutNamesakes(ObjectHandle main, List<ObjectHandle> objects, Deletion deletion) {
        TokenKeys keys = keys();
        Set<ObjectHandle> own = keys.seriesOf(main).stream()
                .flatMap(it -> keys.partsOf(it.key()).stream())
                .collect(Collectors.toSet());
        List<ObjectHandle> taken = objects.stream()
                .filter(it -> !own.contains(it)
                        && new NameDecisions(keys)
                                .returnRefusal(it, deletion.by().atMillis())
                                .isPresent())
                .toList();
        return KeyTransaction.each(
                taken,
                it -> write(it, new DeletionDecisions(keys()).removing(List.of(it), Optional.of(deletion.by()))));
    }

    private Outcome<Result> write(ObjectHandle about, Stream<TokenEvent> events) {
        List<TokenEvent> all = events.toList();
        return transaction.step(about, _ -> new Decision.Accepted<>(all, Result.NOTHING));
    }

    private boolean exists(ObjectHandle object) {
        return keys().state().objects().containsKey(object);
    }

    private DeletedObject recordOf(ObjectHandle object) {
        return deleted().objects().find(object).orElseThrow();
    }

    private DeletedKeys deleted() {
        return keys().state().lifecycles().deleted();
    }

    private TokenKeys keys() {
        return transaction.access().keys();
    }
}
