package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists keys and objects for one requester, in pages that each fit in one message between nodes. Pure. */
final class KeyLists {

    /** What one page may scan and contain, while lease renewals wait. A single key may be larger. */
    private static final int MAX_SCANNED = 512;

    /** A large object counts as one more for each of these. */
    private static final int SCANNED_BYTES = 4 * 1024;

    private static final int MAX_PAGE_BYTES = 512 * 1024;

    /** Estimates for a version without its attributes, and for an attribute without its value. */
    private static final int VERSION_BYTES = 1_024;

    private static final int ATTRIBUTE_BYTES = 16;

    private final KeyViews views;
    private final KeyAccess access;
    private final TokenKeys keys;
    private final TokenState state;
    private final KeyClock clock;

    KeyLists(KeyViews views, KeyAccess access, KeyClock clock) {
        this.views = views;
        this.access = access;
        this.keys = access.keys();
        this.state = keys.state();
        this.clock = clock;
    }

    KeyPage page(KeyQuestion.ListPage it) {
        String text = it.labelPart().toLowerCase(Locale.ROOT);
        // The terms of private objects need the data key.
        List<Long> terms = state.hasDataKey() && !it.group().terms().isEmpty()
                ? access.narrowed(it.group().terms())
                : List.of();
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
            looked += isListed && !it.group().isBrief() ? costOfVersions(next) : cost(next);
            Optional<Key> key =
                    isListed && isSearched(next, text) ? listed(keys.mainOf(next), it.group()) : Optional.empty();
            bytes += key.map(KeyLists::bytesOf).orElse(0L);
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

    ObjectPage objects(ObjectQuery query) {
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
                    .filter(it -> ObjectRules.isFoundBy(it.attributes(), query.wanted())
                            && hasInLabel(it, text)
                            && keys.isObject(it))
                    .map(this::brief);
            object.ifPresent(found::add);
            bytes += object.map(it -> bytesOf(it.attributes())).orElse(0L);
        }
        return new ObjectPage(List.copyOf(found), reached, !rest.hasNext());
    }

    DeletedPage deleted(KeyQuestion.ListDeleted wanted) {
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
                ShownAttributes.shorten(main.attributes(), ShownAttributes.SHORT_VALUE_BYTES, shown);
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

    SearchPage search(KeyQuestion.Search it) {
        Iterator<ObjectHandle> rest = keys.withTerm(it.term(), it.after());
        List<SearchPage.Hit> hits = new ArrayList<>();
        ObjectHandle reached = it.after();
        long bytes = 0;
        for (long looked = 0; rest.hasNext() && looked < MAX_SCANNED; looked += costOfVersions(reached)) {
            ObjectHandle next = rest.next();
            Optional<SearchPage.Hit> hit = Optional.of(next)
                    .filter(access::sees)
                    .flatMap(seen -> views.around(seen, 1))
                    .flatMap(key -> keys.part(next).filter(keys::isObject).map(part -> hit(key, part)));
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
        return 1L + state.outline(object).orElseThrow().bytes() / SCANNED_BYTES;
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
        ShownAttributes.shorten(keys.effective(object), ShownAttributes.SHORT_VALUE_BYTES, shown);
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

    private Optional<Key> listed(ObjectHandle oldest, KeyGroup group) {
        ObjectHandle current =
                keys.inStage(oldest, Key.Stage.CURRENT).map(VersionRecord::key).orElse(oldest);
        return (group.isBrief() ? views.brief(current) : views.whole(current))
                .filter(key -> group.hasVacant() || access.isOffered(key));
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
        ObjectHandle main = keys.mainOf(object);
        Stream<ObjectHandle> mains = keys.hasSeveralVersions(main)
                ? keys.versions()
                        .bySeries()
                        .members(keys.versionOf(main).series().value())
                : Stream.of(main);
        return (main.equals(object) && keys.versions().isOldest(main))
                || mains.flatMap(version -> keys.partsOf(version).stream())
                        .filter(part -> !Collections.disjoint(
                                ObjectCatalog.decode(
                                        state.outline(part).orElseThrow().terms()),
                                terms))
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
}
