package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyDependencies;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.object.rules.UnsignedIntegers;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.core.x509.CertificateDates;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the keys of a token to one requester. Every answer fits in one message between nodes. Pure. */
public final class KeyViews {
    /** The longest value of the main part of the current or selected version, except its texts. It holds every public key. */
    private static final int LONG_VALUE_BYTES = 4_096;

    /** The longest label or ID, and the longest value of the other parts of those versions. */
    private static final int NAME_BYTES = 256;

    /** The longest value of the main part of any other version. */
    private static final int SHORT_VALUE_BYTES = 64;

    private static final Set<AttributeType> NEVER_SHOWN =
            Set.of(AttributeType.VALUE, AttributeType.VENDOR_METADATA, AttributeType.VENDOR_AWS_POLICY);

    /** What one page may scan and contain, while lease renewals wait. A single key may be larger. */
    private static final int MAX_SCANNED = 512;

    /** A large object counts as one more for each of these. */
    private static final int SCANNED_BYTES = 4 * 1024;

    private static final int MAX_PAGE_BYTES = 512 * 1024;

    /** Estimates for a version without its attributes, and for an attribute without its value. */
    private static final int VERSION_BYTES = 1_024;

    private static final int ATTRIBUTE_BYTES = 16;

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
        if (access.loginFault().orElse(null) instanceof Fault fault) {
            return new KeyQuestion.Refused(fault, Optional.empty());
        }
        return switch (query) {
            case KeyQuestion.Find it -> find(it.selector());
            case KeyQuestion.ListPage it -> new KeyQuestion.Listed(page(it));
            case KeyQuestion.ListObjects it -> new KeyQuestion.ObjectsListed(objects(it.query()));
            case KeyQuestion.Search it -> new KeyQuestion.Searched(search(it));
            case KeyQuestion.ReadState it -> status(it.key());
            case KeyQuestion.PlanSuccessor it -> plan(it);
            case KeyQuestion.ListDeleted it ->
                access.by().user().isOperator()
                        ? new KeyQuestion.DeletedListed(deleted(it))
                        : new KeyQuestion.Refused(KeyRefusal.OPERATORS_ONLY);
            case KeyQuestion.ListDue it -> new KeyQuestion.DueListed(due(it));
        };
    }

    private KeyQuestion.Answer find(KeySelector selector) {
        Stream<ObjectHandle> named = switch (selector) {
            case KeySelector.WithHandle it -> Stream.of(it.handle());
            case KeySelector.WithId it -> keys.having(AttributeType.ID, it.id()).map(Part::handle);
            case KeySelector.WithUid it -> currentOf(keys.withUid(utf8(it.uid())));
            case KeySelector.WithPermanentName it -> permanentlyNamed(utf8(it.name()));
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
            return key(found.getFirst())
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

    private static Octets utf8(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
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

    /** The current version of the key that these versions belong to. An imported key hides the data that stood for it. */
    private Stream<ObjectHandle> currentOf(Stream<Part> versions) {
        return versions
                .limit(2)
                .min(Comparator.comparing(part -> !part.isKey()))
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

    private Optional<Key> whole(ObjectHandle selected) {
        return around(selected, VersionLedger.MAX_VERSIONS);
    }

    /** The key with its current version, and those within a distance of the selected one. */
    private Optional<Key> around(ObjectHandle selected, int distance) {
        List<VersionRecord> series = keys.seriesOf(selected);
        ObjectHandle named = keys.mainOf(selected);
        ObjectHandle current = series.stream()
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .findFirst()
                .orElseGet(series::getLast)
                .key();
        int at = series.stream().map(VersionRecord::key).toList().indexOf(named);
        List<Key.Version> versions = IntStream.range(0, series.size())
                .filter(i -> Math.abs(i - at) <= distance || series.get(i).key().equals(current))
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
                .filter(access::sees)
                .map(handle -> keys.part(handle).orElseGet(() -> new Part(handle, Attributes.NONE)))
                .toList();
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        Part main = parts.getFirst();
        VersionConstraints constraints = keys.constraintsOf(main.handle());
        KeyValidity validity = KeyValidity.of(keys.effective(main)).with(constraints);
        Optional<UseTally> used = parts.stream()
                .flatMap(part -> state.usage().of(part.handle()).totals().used().stream())
                .reduce(UseTally::plus);
        DuplicatedKeys duplicates = state.lifecycles().duplicates();
        return Optional.of(new Key.Version(
                record.number(),
                record.stage(),
                record.sinceMillis(),
                parts.stream()
                        .map(part -> shown(part, part.handle().equals(main.handle()), isDetailed))
                        .toList(),
                validity.stateAt(clock.millis()),
                new KeyStatus(
                        true,
                        state.lifecycles().states().of(main.handle()),
                        validity.isDisabled()
                                ? keys.validityWithoutHolds(main.handle()).with(constraints)
                                : validity),
                new KeyTotals(state.usage().of(main.handle()).totals().created(), used),
                duplicates.copied().containsKey(main.handle()),
                isInBackup(main, duplicates.backedUpTo()),
                dependencies(main)));
    }

    private KeyDependencies dependencies(Part main) {
        LimitLedger limits = state.lifecycles().limits();
        return new KeyDependencies(
                state.device()
                        .flatMap(device -> state.outline(main.handle())
                                .flatMap(StoredObject::deviceEntry)
                                .map(entry -> new KeyDependencies.InDevice(device, entry.label()))),
                limits.signsStatefully());
    }

    /** Any older object may have the value of a copy. Backups leave out stateful keys. */
    private static boolean isInBackup(Part main, Optional<ObjectHandle> backedUpTo) {
        return main.attributes().keyType().filter(KeyType::isStateful).isEmpty()
                && (main.attributes().has(AttributeType.VENDOR_COPY_OF)
                        ? backedUpTo.isPresent()
                        : DuplicatedKeys.isInBackup(main.handle(), backedUpTo));
    }

    private Part shown(Part part, boolean isMain, boolean isDetailed) {
        LimitedKey limited = new LimitDecisions(clock.epoch()).applyingTo(state, part.handle());
        Optional<LimitStatus> limits = Optional.of(limited)
                .filter(it -> !it.limits().isEmpty() && (isMain || isDetailed))
                .map(it -> it.status(clock.today()));
        Attributes.Builder shown = Attributes.builder();
        part.attributes().objectClass().ifPresent(shown::put);
        if (part.attributes().size() > 0 && (isMain || isDetailed)) {
            int longest = !isDetailed ? SHORT_VALUE_BYTES : isMain ? LONG_VALUE_BYTES : NAME_BYTES;
            shorten(keys.effective(part), longest, shown);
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

    private static void shorten(Attributes all, int longest, Attributes.Builder shown) {
        all.forEach((type, value) -> {
            boolean isShort = value instanceof AttributeValue.Bytes(Octets bytes)
                    ? bytes.length() <= (type == AttributeType.ID ? Math.max(longest, NAME_BYTES) : longest)
                    : longest == LONG_VALUE_BYTES
                            || (type.kind() != AttributeType.Kind.TEMPLATE
                                    && type.kind() != AttributeType.Kind.MECHANISMS);
            if ((isShort || (longest == LONG_VALUE_BYTES && type.isDescriptive())) && !NEVER_SHOWN.contains(type)) {
                shown.put(type, value);
            }
        });
        // Few PKCS#11 applications set the dates of a certificate.
        all.bytes(AttributeType.VALUE)
                .filter(_ -> all.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE)))
                .flatMap(CertificateDates::lastDay)
                .ifPresent(day -> shown.put(AttributeType.END_DATE, KeyDates.encode(day)));
        all.bytes(AttributeType.MODULUS)
                .ifPresent(it -> shown.put(AttributeType.MODULUS_BITS, UnsignedIntegers.bitLength(it)));
        all.bytes(AttributeType.LABEL)
                .ifPresent(it -> shown.put(
                        AttributeType.LABEL,
                        Octets.copyOf(it.toByteArray(), 0, Math.min(it.length(), Math.max(longest, NAME_BYTES)))));
    }

    private KeyPage page(KeyQuestion.ListPage it) {
        String text = it.labelPart().toLowerCase(Locale.ROOT);
        // The terms of private objects need the data key.
        List<Long> terms = state.hasDataKey() ? it.group().terms() : List.of();
        Iterator<ObjectHandle> rest = terms.isEmpty()
                ? keys.candidates(Attributes.NONE, it.after())
                : keys.reader().candidates(terms, it.after()).iterator();
        List<Long> stored = keys.reader().storedForms(terms);
        List<Key> found = new ArrayList<>();
        ObjectHandle reached = it.after();
        long bytes = 0;
        long looked = 0;
        while (rest.hasNext() && looked < MAX_SCANNED && found.size() < Math.max(1, it.limit())) {
            ObjectHandle next = rest.next();
            boolean isListed = terms.isEmpty() ? isListed(next) : isFirstWith(next, stored);
            looked += isListed ? costOfVersions(next) : cost(next);
            Optional<Key> key = isListed && isSearched(next, text) ? listed(keys.mainOf(next)) : Optional.empty();
            bytes += key.map(KeyViews::bytesOf).orElse(0L);
            if (bytes > MAX_PAGE_BYTES && !found.isEmpty()) {
                return page(found, reached, false);
            }
            key.ifPresent(found::add);
            reached = next;
        }
        return page(found, reached, !rest.hasNext());
    }

    private KeyPage page(List<Key> found, ObjectHandle reached, boolean isLast) {
        return new KeyPage(
                token(),
                List.copyOf(found),
                reached,
                isLast,
                state.device(),
                state.objects().size(),
                !state.hasDataKey());
    }

    private ObjectPage objects(ObjectQuery query) {
        String text = query.labelPart().toLowerCase(Locale.ROOT);
        Iterator<ObjectHandle> rest = keys.candidates(query.wanted(), query.after());
        List<Part> found = new ArrayList<>();
        ObjectHandle reached = query.after();
        long bytes = 0;
        for (long looked = 0;
                rest.hasNext()
                        && looked < MAX_SCANNED
                        && found.size() < Math.max(1, query.limit())
                        && bytes < MAX_PAGE_BYTES;
                looked += cost(reached)) {
            reached = rest.next();
            Optional<Part> object = Optional.of(reached)
                    .filter(access::sees)
                    .flatMap(keys::part)
                    .filter(it -> ObjectRules.isFoundBy(it.attributes(), query.wanted()) && hasInLabel(it, text))
                    .map(this::brief);
            object.ifPresent(found::add);
            bytes += object.map(it -> bytesOf(it.attributes())).orElse(0L);
        }
        return new ObjectPage(List.copyOf(found), reached, !rest.hasNext());
    }

    private DeletedPage deleted(KeyQuestion.ListDeleted wanted) {
        Iterator<Deletion> rest = state.lifecycles()
                .deleted()
                .deletions()
                .after(wanted.after())
                .map(Map.Entry::getValue)
                .iterator();
        List<DeletedPage.Entry> entries = new ArrayList<>();
        ObjectHandle reached = wanted.after();
        for (int looked = 0; rest.hasNext() && looked < MAX_SCANNED / 2; looked++) {
            Deletion deletion = rest.next();
            reached = deletion.id();
            Part main = keys.deletedPart(reached);
            String name = keys.nameOf(deletion);
            if (!clock.hasReached(deletion.eraseMillis())
                    && wanted.name().map(name::equals).orElse(true)) {
                Attributes.Builder shown = Attributes.builder();
                shorten(main.attributes(), SHORT_VALUE_BYTES, shown);
                entries.add(new DeletedPage.Entry(
                        main.with(shown.build()),
                        Printable.shortened(name),
                        deletion.objects().size(),
                        deletion.by(),
                        deletion.eraseMillis()));
            }
        }
        return new DeletedPage(List.copyOf(entries), reached, !rest.hasNext());
    }

    private SearchPage search(KeyQuestion.Search it) {
        Iterator<ObjectHandle> rest = keys.withTerm(it.term(), it.after());
        List<SearchPage.Hit> hits = new ArrayList<>();
        ObjectHandle reached = it.after();
        long bytes = 0;
        for (long looked = 0; rest.hasNext() && looked < MAX_SCANNED; looked += costOfVersions(reached)) {
            ObjectHandle next = rest.next();
            Optional<SearchPage.Hit> hit = Optional.of(next)
                    .filter(access::sees)
                    .flatMap(seen -> around(seen, 1))
                    .flatMap(key -> keys.part(next).map(part -> hit(key, part)));
            bytes += hit.map(one -> bytesOf(one.key()) + bytesOf(one.attributes()))
                    .orElse(0L);
            if (bytes > MAX_PAGE_BYTES && !hits.isEmpty()) {
                return new SearchPage(List.copyOf(hits), reached, false);
            }
            hit.ifPresent(hits::add);
            reached = next;
        }
        return new SearchPage(List.copyOf(hits), reached, !rest.hasNext());
    }

    /** The share of {@link #MAX_SCANNED} that reading an object takes. */
    private long cost(ObjectHandle object) {
        return 1 + state.outline(object).orElseThrow().bytes() / SCANNED_BYTES;
    }

    private long costOfVersions(ObjectHandle object) {
        return cost(object) * keys.seriesOf(object).size();
    }

    private SearchPage.Hit hit(Key key, Part object) {
        ObjectHandle handle = object.handle();
        return new SearchPage.Hit(
                key,
                keys.effective(object).toBuilder().remove(AttributeType.VALUE).build(),
                new KeyStatus(
                        true,
                        state.lifecycles().states().of(handle),
                        keys.validityWithoutHolds(handle).with(keys.constraintsOf(handle))),
                state.usage()
                        .of(handle)
                        .totals()
                        .created()
                        .map(UserAndTime::atMillis)
                        .orElse(0L),
                state.usage().isFetched(handle));
    }

    private Part brief(Part object) {
        Attributes.Builder shown = Attributes.builder();
        shorten(keys.effective(object), SHORT_VALUE_BYTES, shown);
        for (AttributeType name : List.of(AttributeType.LABEL, AttributeType.ID)) {
            object.attributes().bytes(name).ifPresent(it -> shown.put(name, it));
        }
        return new Part(object.handle(), shown.build());
    }

    private static boolean hasInLabel(Part part, String lowerCase) {
        return new String(part.label().toByteArray(), StandardCharsets.UTF_8)
                .toLowerCase(Locale.ROOT)
                .contains(lowerCase);
    }

    private Optional<Key> listed(ObjectHandle oldest) {
        return whole(
                keys.inStage(oldest, Key.Stage.CURRENT).map(VersionRecord::key).orElse(oldest));
    }

    /** Nothing is known about a locked object that holds no key material. */
    private boolean isListed(ObjectHandle object) {
        StoredObject stored = state.outline(object).orElseThrow();
        return (!stored.isPrivate() || state.hasDataKey() || stored.material().isPresent())
                && keys.recordOf(object).isEmpty()
                && keys.versions().isOldest(object);
    }

    /** A key is listed once, in the place of its first object that has one of the terms. */
    private boolean isFirstWith(ObjectHandle object, List<Long> terms) {
        return keys.seriesOf(object).stream()
                .flatMap(version -> keys.partsOf(version.key()).stream())
                .filter(part -> !Collections.disjoint(
                        ObjectCatalog.decode(state.outline(part).orElseThrow().terms()), terms))
                .findFirst()
                .equals(Optional.of(object));
    }

    private boolean isSearched(ObjectHandle main, String text) {
        return text.isEmpty()
                || keys.seriesOf(main).stream()
                        .flatMap(version -> keys.partsOf(version.key()).stream())
                        .filter(access::sees)
                        .flatMap(handle -> keys.part(handle).stream())
                        .anyMatch(part -> part.bytes(AttributeType.ID).toHex().equals(text)
                                || part.bytes(AttributeType.UNIQUE_ID)
                                        .equals(Octets.wrap(text.getBytes(StandardCharsets.UTF_8)))
                                || hasInLabel(part, text));
    }

    private static long bytesOf(Key key) {
        return (long) key.versions().size() * VERSION_BYTES
                + key.versions().stream()
                        .flatMap(version -> version.parts().stream())
                        .mapToLong(part -> bytesOf(part.attributes()))
                        .sum();
    }

    private static long bytesOf(Attributes attributes) {
        return attributes.asMap().values().stream()
                .mapToLong(value -> ATTRIBUTE_BYTES
                        + switch (value) {
                            case AttributeValue.Bytes(Octets bytes) -> bytes.length();
                            case AttributeValue.Nested(Attributes template) -> bytesOf(template);
                            case AttributeValue.MechanismNames it ->
                                (long) it.value().size() * ATTRIBUTE_BYTES;
                            case AttributeValue _ -> 0;
                        })
                .sum();
    }

    private String token() {
        return state.identity().map(TokenState.Identity::label).orElse("");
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
                .map(current ->
                        Outcome.done(new KeyQuestion.Planned(current, rotation.successor(key, it.id(), it.options()))))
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
