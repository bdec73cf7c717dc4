package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.TagNotation;
import io.craton.hsm.keys.KeyScan;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.route.Cursor;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filters, sorts and pages the keys of a token by the columns of the API. Sorting reads all keys for each page, so a
 * large token is listed oldest first.
 */
final class KeyListing {
    /** Begins a position that is a handle. Any other is an offset in a sorted list. */
    private static final String AFTER = "after ";

    private static final Map<String, Comparator<KeyEntry>> ORDERS = new TreeMap<>(Map.of(
            "label", byText(KeyEntry::label),
            "algorithm", byText(KeyEntry::algorithm),
            "id", byText(KeyEntry::id),
            "state", byText(key -> key.availability().inWords()),
            "created", byTime(KeyEntry::createdAt),
            "last-used", byTime(KeyEntry::lastUsedAt),
            "uses", Comparator.comparingLong(KeyEntry::uses)));

    private final KeyService keys;
    private final KeySearch request;
    private final String search;
    private final String sort;

    KeyListing(KeyService keys, KeySearch request) {
        this.keys = keys;
        this.request = request;
        this.search = Objects.requireNonNullElse(request.search(), "").strip().toLowerCase(Locale.ROOT);
        this.sort = Objects.requireNonNullElse(request.sort(), "label");
    }

    private static Comparator<KeyEntry> byText(Function<KeyEntry, String> text) {
        return Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER);
    }

    private static Comparator<KeyEntry> byTime(Function<KeyEntry, @Nullable Instant> time) {
        return Comparator.comparing(key -> Objects.requireNonNullElse(time.apply(key), Instant.MIN));
    }

    KeyList list() {
        String position = Cursor.position(request.cursor(), "0", Function.identity())
                .filter(it -> it.matches("\\d{1,9}|" + AFTER + "\\d{1,18}"))
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(request.limit()).orElseThrow(Cursor::invalid);
        checkFilters();
        if (position.startsWith(AFTER)) {
            return oldestFirst(new ObjectHandle(Long.parseLong(position.substring(AFTER.length()))), limit);
        }
        int offset = Integer.parseInt(position);
        boolean wantsOrder = request.label() == null && !sort.equals(KeySearch.OLDEST_FIRST);
        List<KeyEntry> all = new ArrayList<>();
        if (wantsOrder
                && keys.page("", FoundObjects.START, 1).tokenObjects() <= KeyService.MAX_LISTED
                && keys.list(search, key -> entries(key, key.versions()).forEach(all::add))) {
            return sorted(all, offset, limit);
        }
        if (offset > 0 || (wantsOrder && request.sort() != null)) {
            throw Refusal.conflict("The token has too many keys to sort (more than " + KeyService.MAX_LISTED
                    + " objects, or more than one request can read). List them from the start without a sort order.");
        }
        return oldestFirst(FoundObjects.START, limit);
    }

    private KeyList sorted(List<KeyEntry> all, int offset, int limit) {
        Comparator<KeyEntry> order = Objects.requireNonNull(ORDERS.get(sort.replaceFirst("^-", "")));
        all.sort(sort.startsWith("-") ? order.reversed() : order);
        int from = Math.min(offset, all.size());
        int to = Math.min(from + limit, all.size());
        return new KeyList(
                keys.tokenLabel(),
                all.subList(from, to),
                all.size(),
                to < all.size() ? Cursor.of(Integer.toString(to)) : null);
    }

    private KeyList oldestFirst(ObjectHandle after, int limit) {
        String label = request.label();
        KeyScan<KeyEntry> found = label == null
                ? KeyScan.of(keys, KeyGroup.ALL, search, after, limit, key -> entries(key, key.versions()))
                : KeyScan.labelled(keys, label, after, limit, key -> entries(key, List.of(key.selectedVersion())));
        return new KeyList(
                keys.tokenLabel(),
                found.items(),
                null,
                found.next().map(it -> Cursor.of(AFTER + it.value())).orElse(null));
    }

    private Stream<KeyEntry> entries(Key key, List<Key.Version> versions) {
        Stream<Key.Version> searched = versions.stream().filter(this::isSearched);
        if (!KeyCall.isSet(request.perKey())) {
            return searched.map(version -> KeyRecords.entry(keys, key, version)).filter(this::matches);
        }
        int current = key.current().number();
        return searched.sorted(Comparator.comparing((Key.Version it) -> it.number() != current)
                        .thenComparing(it -> -it.number()))
                .map(version -> KeyRecords.entry(keys, key, version, key.versions()))
                .filter(this::matches)
                .limit(1);
    }

    private void checkFilters() {
        if (!sort.equals(KeySearch.OLDEST_FIRST)) {
            oneOf("sort order", sort.replaceFirst("^-", ""), ORDERS.keySet().stream());
        }
        if ("".equals(request.label())) {
            throw Refusal.malformed("The label must not be empty.");
        }
        oneOf("kind", request.kind(), KeyEntry.KINDS.stream());
        oneOf("key type", request.keyType(), Stream.of(KeyType.values()).map(KeyWording::word));
        oneOf("usage", request.usage(), KeyPurpose.usageWords().stream());
        oneOf("state", request.state(), AvailabilityView.WORDS.stream());
        // This refuses a malformed filter even if the token has no keys.
        hasTags(Map.of());
        if (request.unusedDays() != null && request.unusedDays() < 1) {
            throw Refusal.malformed("The number of days must be at least 1.");
        }
    }

    private static void oneOf(String what, @Nullable String given, Stream<String> allowed) {
        List<String> words = allowed.toList();
        if (given != null && !words.contains(given)) {
            throw Refusal.malformed("The " + what + " must be one of: " + String.join(", ", words) + ".");
        }
    }

    /** The token returns all versions of a key if one matches. */
    private boolean isSearched(Key.Version version) {
        return search.isEmpty()
                || version.id().toHex().equals(search)
                || version.parts().stream()
                        .anyMatch(part -> TokenObject.of(part)
                                .label()
                                .toLowerCase(Locale.ROOT)
                                .contains(search));
    }

    private boolean matches(KeyEntry key) {
        return (request.kind() == null || request.kind().equals(key.kind()))
                && (request.keyType() == null || request.keyType().equals(key.keyType()))
                && (request.usage() == null || key.usages().contains(request.usage()))
                && (request.state() == null || key.availability().matches(request.state()))
                && (request.unusedDays() == null || isUnused(key, request.unusedDays()))
                && hasTags(key.tags());
    }

    private boolean hasTags(Map<String, String> tags) {
        return request.tags() == null || TagNotation.matches(tags, request.tags());
    }

    private boolean isUnused(KeyEntry key, int days) {
        return !key.usages().isEmpty()
                && (key.lastUsedAt() == null
                        || LocalDate.ofInstant(key.lastUsedAt(), ZoneOffset.UTC)
                                .isBefore(keys.time().today().minusDays(days)));
    }
}
