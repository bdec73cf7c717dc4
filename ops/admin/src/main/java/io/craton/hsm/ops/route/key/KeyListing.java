package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.KeyWords;
import io.craton.hsm.keys.TokenObject;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.KeySearch;
import io.craton.hsm.ops.route.Cursor;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters, sorts and pages the keys of a token by the columns of the API. */
final class KeyListing {
    private static final Map<String, Comparator<KeyEntry>> ORDERS = new TreeMap<>(Map.of(
            "label", byText(KeyEntry::label),
            "algorithm", byText(KeyEntry::algorithm),
            "id", byText(KeyEntry::id),
            "state", byText(KeyEntry::state),
            "created", byText(KeyEntry::createdAt),
            "last-used", byText(KeyEntry::lastUsedAt),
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

    private static Comparator<KeyEntry> byText(Function<KeyEntry, @Nullable String> text) {
        return Comparator.comparing(
                key -> Objects.requireNonNullElse(text.apply(key), ""), String.CASE_INSENSITIVE_ORDER);
    }

    KeyList list(boolean isApprovedMode) {
        int offset = Cursor.position(request.cursor(), 0, Integer::parseInt)
                .filter(it -> it >= 0)
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(request.limit()).orElseThrow(Cursor::invalid);
        checkFilters();
        Comparator<KeyEntry> order = Objects.requireNonNull(ORDERS.get(sort.replaceFirst("^-", "")));
        KeyService.Listing found = keys.list(search);
        List<KeyEntry> entries = found.keys().stream()
                .flatMap(key -> key.versions().stream()
                        .filter(this::isSearched)
                        .map(version -> KeyRecords.entry(keys, key, version, isApprovedMode)))
                .filter(this::matches)
                .sorted(sort.startsWith("-") ? order.reversed() : order)
                .toList();
        int from = Math.min(offset, entries.size());
        int to = Math.min(from + limit, entries.size());
        return new KeyList(
                keys.tokenLabel(),
                entries.subList(from, to),
                entries.size(),
                !found.isComplete(),
                to < entries.size() ? Cursor.of(Integer.toString(to)) : null);
    }

    private void checkFilters() {
        oneOf("sort order", sort.replaceFirst("^-", ""), ORDERS.keySet().stream());
        oneOf("kind", request.kind(), KeyEntry.KINDS.stream());
        oneOf("key type", request.keyType(), Stream.of(KeyType.values()).map(KeyWords::word));
        oneOf("usage", request.usage(), KeyPurpose.usageWords().stream());
        oneOf("state", request.state(), KeyEntry.STATES.stream());
        // This refuses a malformed filter even if the token has no keys.
        KeyProperty.descriptions().forEach(it -> passes(it, ""));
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
        return version.id().toHex().equals(search)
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
                && (request.state() == null
                        || request.state().equals(key.state())
                        || request.state().equals(key.unusable()))
                && (request.unusedDays() == null || isUnused(key, request.unusedDays()))
                && KeyProperty.descriptions().stream().allMatch(it -> passes(it, key.text(it)));
    }

    private boolean passes(KeyProperty property, String text) {
        String filter = request.filter(property);
        return filter == null || property.matches(text, filter);
    }

    private boolean isUnused(KeyEntry key, int days) {
        return !key.usages().isEmpty()
                && (key.lastUsedAt() == null
                        || LocalDate.ofInstant(Instant.parse(key.lastUsedAt()), ZoneOffset.UTC)
                                .isBefore(keys.time().today().minusDays(days)));
    }
}
