package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyDependencies;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.UseTally;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the keys of a token to one requester. Every answer fits in one message between nodes. Pure. */
public final class KeyViews {

    private final TokenKeys keys;
    private final TokenState state;
    private final KeyAccess access;
    private final KeyClock clock;

    public KeyViews(TokenKeys keys, Requester by, KeyClock clock) {
        // The objects of an unfinished restore must not be listed or rotated.
        this.keys = keys.state().identity().isPresent()
                ? keys
                : new TokenKeys(TokenState.blank(keys.state().slot()), ObjectReader.NONE);
        this.state = this.keys.state();
        this.access = new KeyAccess(this.keys, by);
        this.clock = clock;
    }

    public KeyQuestion.Answer answer(KeyQuestion query) {
        Fault fault = access.loginFault().orElse(null);
        if (fault != null) {
            return new KeyQuestion.Refused(fault, Optional.empty());
        }
        return switch (query) {
            case KeyQuestion.Find it -> find(it.selector(), this::whole);
            case KeyQuestion.ListPage it -> new KeyQuestion.Listed(lists().page(it));
            case KeyQuestion.ListNames it -> new KeyQuestion.NamesListed(NameLists.page(access, it));
            case KeyQuestion.ListObjects it -> new KeyQuestion.ObjectsListed(lists().objects(it.query()));
            case KeyQuestion.Search it -> new KeyQuestion.Searched(lists().search(it));
            case KeyQuestion.ReadState it -> status(it.key());
            case KeyQuestion.PlanSuccessor it -> plan(it);
            case KeyQuestion.ListDeleted it ->
                access.by().user().isOperator()
                        ? new KeyQuestion.DeletedListed(lists().deleted(it))
                        : new KeyQuestion.Refused(KeyRefusal.OPERATORS_ONLY);
            case KeyQuestion.ReadSettings _ -> new KeyQuestion.SettingsRead(new SettingDecisions(access).applying());
            case KeyQuestion.ListDue it -> new KeyQuestion.DueListed(due(it));
        };
    }

    private KeyLists lists() {
        return new KeyLists(this, access, clock);
    }

    /** @param view {@link #whole} or {@link #brief} */
    KeyQuestion.Answer find(KeySelector selector, Function<ObjectHandle, Optional<Key>> view) {
        Stream<ObjectHandle> named = switch (selector) {
            case KeySelector.WithHandle it -> Stream.of(it.handle());
            case KeySelector.WithId it -> keys.having(AttributeType.ID, it.id()).map(Part::handle);
            case KeySelector.WithUid it -> currentOf(keys.withUid(Octets.utf8(it.uid())));
            case KeySelector.WithPermanentName it -> permanentlyNamed(Octets.utf8(it.name()));
            case KeySelector.Named it -> labelled(it);
        };
        List<ObjectHandle> oldest = named.limit(TokenKeys.MAX_MATCHES + 1).toList();
        List<ObjectHandle> found = meant(oldest.stream()
                        .limit(TokenKeys.MAX_MATCHES)
                        .filter(it -> access.sees(it) && isOfKind(it, selector))
                        .toList())
                .stream()
                .map(part -> selector instanceof KeySelector.WithHandle ? part : firstSeenWith(part))
                .distinct()
                .limit(2)
                .toList();
        if (found.size() == 1) {
            boolean isByName = selector instanceof KeySelector.Named || selector instanceof KeySelector.WithId;
            return view.apply(found.getFirst())
                    .filter(key -> !isByName || access.isOffered(key))
                    .<KeyQuestion.Answer>map(KeyQuestion.Found::new)
                    .orElseGet(() -> new KeyQuestion.Refused(KeyRefusal.NO_SUCH_KEY));
        }
        // The key may be behind objects of the other kind, or that the requester cannot see.
        if (!found.isEmpty() || oldest.size() > TokenKeys.MAX_MATCHES) {
            return new KeyQuestion.Refused(KeyRefusal.AMBIGUOUS);
        }
        boolean mayBeLocked = access.by().session().isEmpty()
                && !state.hasDataKey()
                && !state.objects().isEmpty()
                && !(selector instanceof KeySelector.WithHandle);
        return new KeyQuestion.Refused(mayBeLocked ? KeyRefusal.NO_LOGIN : KeyRefusal.NO_SUCH_KEY);
    }

    /** An operator sees the objects of all owners, whose names must not make that of a shared key ambiguous. */
    private List<ObjectHandle> meant(List<ObjectHandle> namesakes) {
        if (namesakes.size() < 2 || !access.by().user().isOperator()) {
            return namesakes;
        }
        List<ObjectHandle> shared = namesakes.stream()
                .filter(it -> keys.part(it).stream().allMatch(part -> Owner.isShared(part.attributes())))
                .toList();
        return shared.isEmpty() ? namesakes : shared;
    }

    /** The exact spelling is not preferred, because another application could then put an item in front of the meant one. */
    private Stream<ObjectHandle> labelled(KeySelector.Named name) {
        return (name.ignoresCase()
                        ? keys.labelledInAnyCase(name.label())
                        : keys.having(AttributeType.LABEL, name.label()))
                .map(Part::handle);
    }

    private boolean isOfKind(ObjectHandle object, KeySelector selector) {
        Optional<NameKind> kind = switch (selector) {
            case KeySelector.Named it -> Optional.of(it.kind());
            case KeySelector.WithPermanentName _ -> Optional.of(NameKind.KEY);
            case KeySelector.WithHandle _, KeySelector.WithId _, KeySelector.WithUid _ -> Optional.empty();
        };
        return kind.isEmpty() || keys.part(object).map(Part::kind).equals(kind);
    }

    private Stream<ObjectHandle> permanentlyNamed(Octets name) {
        List<ObjectHandle> holder = currentOf(keys.having(AttributeType.VENDOR_PERMANENT_NAME, name))
                .toList();
        return holder.isEmpty() ? keys.having(AttributeType.LABEL, name).map(Part::handle) : holder.stream();
    }

    /** The current version of the key that these versions belong to. */
    private Stream<ObjectHandle> currentOf(Stream<Part> versions) {
        return versions
                .findFirst()
                .flatMap(part -> keys.inStage(part.handle(), Key.Stage.CURRENT))
                .map(VersionRecord::key)
                .stream();
    }

    private ObjectHandle firstSeenWith(ObjectHandle part) {
        return keys.partsOf(keys.mainOf(part)).stream()
                .filter(access::sees)
                .findFirst()
                .orElse(part);
    }

    /** The key of an object, without what the requester may not see. Empty if that is the object itself. */
    public Optional<Key> key(ObjectHandle selected) {
        return access.sees(selected) ? whole(selected) : Optional.empty();
    }

    Optional<Key> whole(ObjectHandle selected) {
        return around(selected, VersionLedger.MAX_VERSIONS);
    }

    /** The key with only its oldest, selected, current and newest version. */
    Optional<Key> brief(ObjectHandle selected) {
        return some(selected, 0, true);
    }

    /** The key with its current version, and those within a distance of the selected one. */
    Optional<Key> around(ObjectHandle selected, int distance) {
        return some(selected, distance, false);
    }

    private Optional<Key> some(ObjectHandle selected, int distance, boolean withEnds) {
        List<VersionRecord> series = keys.seriesOf(selected);
        ObjectHandle named = keys.mainOf(selected);
        ObjectHandle current = series.stream()
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .findFirst()
                .orElseGet(series::getLast)
                .key();
        int at = series.stream().map(VersionRecord::key).toList().indexOf(named);
        List<Key.Version> versions = IntStream.range(0, series.size())
                .filter(i -> Math.abs(i - at) <= distance
                        || series.get(i).key().equals(current)
                        || (withEnds && (i == 0 || i == series.size() - 1)))
                .mapToObj(series::get)
                .flatMap(it -> version(it, it.key().equals(current) || it.key().equals(named)).stream())
                .toList();
        ObjectHandle id = series.getFirst().series();
        return Optional.of(new Key(
                        id,
                        versions,
                        selected,
                        series.stream().flatMap(it -> it.schedule().stream()).findFirst(),
                        keys.versions().deletionOf(id).map(it -> it.inEpoch(clock.epoch()))))
                .filter(_ -> !versions.isEmpty());
    }

    private Optional<Key.Version> version(VersionRecord record, boolean isDetailed) {
        List<Part> parts = keys.partsOf(record.key()).stream()
                .flatMap(handle -> seen(handle).stream())
                .toList();
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        Part main = parts.getFirst();
        Attributes effective = keys.effective(main);
        VersionConstraints constraints = keys.constraintsOf(main.handle());
        KeyValidity validity = KeyValidity.of(effective).with(constraints);
        List<KeyTotals> totals = parts.stream()
                .map(part -> state.usage().totalsOf(part.handle()))
                .toList();
        DuplicatedKeys duplicates = state.lifecycles().duplicates();
        return Optional.of(new Key.Version(
                record.number(),
                record.stage(),
                record.content(),
                record.sinceMillis(),
                Stream.concat(
                                Stream.of(shown(main, effective, true, isDetailed)),
                                parts.stream()
                                        .skip(1)
                                        .map(part -> shown(
                                                part,
                                                isDetailed ? keys.effective(part) : Attributes.NONE,
                                                false,
                                                isDetailed)))
                        .toList(),
                validity.stateAt(clock.millis()),
                new KeyStatus(
                        true,
                        state.lifecycles().states().of(main.handle()),
                        validity.isDisabled()
                                ? keys.validityWithoutHolds(main.handle()).with(constraints)
                                : validity),
                new KeyTotals(
                        totals.getFirst().created(),
                        totals.stream().flatMap(it -> it.used().stream()).reduce(UseTally::plus)),
                duplicates.copied().containsKey(main.handle()),
                isInBackup(main, duplicates.backedUpTo()),
                dependencies(main)));
    }

    /** An object that the token cannot read has no attributes. */
    private Optional<Part> seen(ObjectHandle object) {
        Optional<Part> readable = keys.part(object);
        return readable.isPresent()
                ? readable.filter(access::sees)
                : Optional.of(object).filter(access::sees).map(it -> new Part(it, Attributes.NONE));
    }

    private KeyDependencies dependencies(Part main) {
        LimitLedger limits = state.lifecycles().limits();
        return new KeyDependencies(
                state.device()
                        .flatMap(device -> state.outline(main.handle())
                                .flatMap(StoredObject::deviceEntry)
                                .map(entry -> new KeyDependencies.InDevice(device, entry.label()))),
                limits.signsStatefully(),
                keys.hasUsedUpIvs(main));
    }

    /** Any older object may have the value of a copy. Backups leave out stateful keys. */
    private static boolean isInBackup(Part main, Optional<ObjectHandle> backedUpTo) {
        return main.attributes().keyType().filter(KeyType::isStateful).isEmpty()
                && (main.attributes().has(AttributeType.VENDOR_COPY_OF)
                        ? backedUpTo.isPresent()
                        : DuplicatedKeys.isInBackup(main.handle(), backedUpTo));
    }

    private Part shown(Part part, Attributes effective, boolean isMain, boolean isDetailed) {
        LimitedKey limited = new LimitDecisions(clock.epoch()).applyingTo(state, part.handle());
        Optional<LimitStatus> limits = Optional.of(limited)
                .filter(it -> !it.limits().isEmpty() && (isMain || isDetailed))
                .map(it -> it.status(clock.today()));
        Attributes.Builder shown = Attributes.builder();
        part.attributes().objectClass().ifPresent(shown::put);
        if (part.attributes().size() > 0 && (isMain || isDetailed)) {
            int longest = !isDetailed
                    ? ShownAttributes.SHORT_VALUE_BYTES
                    : isMain ? ShownAttributes.LONG_VALUE_BYTES : ShownAttributes.NAME_BYTES;
            ShownAttributes.shorten(effective, longest, shown);
        } else {
            // Lists show the usages of every version, which include those of its public key.
            Stream.of(LimitedOperation.values())
                    .flatMap(operation -> operation.flags().stream())
                    .filter(part.attributes()::flag)
                    .forEach(usage -> shown.put(usage, true));
            part.attributes()
                    .bytes(AttributeType.UNIQUE_ID)
                    .filter(_ -> part.isKey())
                    .ifPresent(it -> shown.put(AttributeType.UNIQUE_ID, it));
        }
        return new Part(part.handle(), shown.build(), limits);
    }

    /** The state of a destroyed key needs a grant on all objects. */
    private KeyQuestion.Answer status(ObjectHandle key) {
        boolean isShown = state.outline(key).isPresent()
                ? access.sees(key)
                : access.policy().seesAllSharedObjects(state.slot());
        return new KeyStateDecisions(keys)
                .status(key)
                .filter(_ -> isShown)
                .<KeyQuestion.Answer>map(KeyQuestion.StateRead::new)
                .orElseGet(() -> new KeyQuestion.Refused(KeyRefusal.NO_SUCH_KEY));
    }

    private KeyQuestion.Answer plan(KeyQuestion.PlanSuccessor it) {
        return switch (KeyTransaction.resolve(keys, access.by(), clock, it.target())
                .flatMap(key -> plan(key, it))) {
            case Outcome.Done<KeyQuestion.Planned>(KeyQuestion.Planned plan) -> plan;
            case Outcome.Refused<KeyQuestion.Planned> no -> new KeyQuestion.Refused(no.fault(), no.reason());
        };
    }

    private Outcome<KeyQuestion.Planned> plan(ObjectHandle key, KeyQuestion.PlanSuccessor it) {
        RotationDecisions rotation = new RotationDecisions(access, clock);
        if (rotation.refusal(key, it.options(), it.isSupplied()).orElse(null)
                instanceof Decision.Refused<TokenEvent> refused) {
            return refused.outcome();
        }
        return keys.inStage(key, Key.Stage.CURRENT)
                .flatMap(current -> version(current, true))
                .map(current -> Outcome.done(new KeyQuestion.Planned(
                        current, new RotationRules(access, clock).successor(key, it.id(), it.options()))))
                .orElseGet(() -> Outcome.refused(KeyRefusal.NO_SUCH_KEY));
    }

    private DueKeys due(KeyQuestion.ListDue asked) {
        DueScan scan = new DueScan(clock, asked.after());
        return Stream.generate(() -> scan.step(keys))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }
}
