package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.RouteResult;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters, sorts and pages the keys of a token. */
final class KeyListing {
    private static final Map<String, Comparator<KeyEntry>> ORDERS = new TreeMap<>(Map.of(
            "label", byText(KeyEntry::label),
            "algorithm", byText(KeyEntry::algorithm),
            "id", byText(KeyEntry::id),
            "state", byText(KeyEntry::state),
            "created", byText(KeyEntry::createdAt),
            "last-used", byText(KeyEntry::lastUsedAt),
            "uses", Comparator.comparingLong(KeyEntry::uses)));

    /**
     * @param search part of the label, ignoring case, or a whole ID in hexadecimal
     * @param usage for example {@code sign}
     * @param unusedDays only keys without a recorded use in this number of days
     * @param sort a column, with a leading minus for descending order; default {@code label}
     */
    record KeySearch(
            @Nullable String search,
            @Nullable String kind,
            @Nullable String keyType,
            @Nullable String usage,
            @Nullable String state,
            @Nullable Integer unusedDays,
            @Nullable String sort,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /**
     * @param total the number of matching keys on all pages
     * @param truncated whether the token has more objects than were examined
     * @param next the cursor of the next page; absent on the last
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record KeyList(
            String token,
            List<KeyEntry> keys,
            int total,
            boolean truncated,
            @Nullable String next) {}

    private final TokenAccess access;
    private final KeySearch request;
    private final KeyEntry.Circumstances now;
    private final String search;
    private final String sort;

    KeyListing(TokenAccess access, KeySearch request, KeyEntry.Circumstances now) {
        this.access = access;
        this.request = request;
        this.now = now;
        this.search = Objects.requireNonNullElse(request.search(), "").strip().toLowerCase(Locale.ROOT);
        this.sort = Objects.requireNonNullElse(request.sort(), "label");
    }

    private static Comparator<KeyEntry> byText(Function<KeyEntry, @Nullable String> text) {
        return Comparator.comparing(
                key -> Objects.requireNonNullElse(text.apply(key), ""), String.CASE_INSENSITIVE_ORDER);
    }

    RouteResult<KeyList> list() {
        Optional<Integer> offset =
                Cursor.position(request.cursor(), 0, Integer::parseInt).filter(it -> it >= 0);
        Optional<Integer> limit = Cursor.limit(request.limit());
        if (offset.isEmpty() || limit.isEmpty()) {
            return Cursor.refused();
        }
        Optional<String> mistake = mistake();
        if (mistake.isPresent()) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, mistake.get());
        }
        return access.token()
                .then(token -> objects(token)
                        .then(found -> matching(found.entries()).then(keys -> {
                            int from = Math.min(offset.get(), keys.size());
                            int to = Math.min(from + limit.get(), keys.size());
                            return RouteResult.of(new KeyList(
                                    token.view().label(),
                                    keys.subList(from, to),
                                    keys.size(),
                                    !found.isLast(),
                                    to < keys.size() ? Cursor.of(Integer.toString(to)) : null));
                        })));
    }

    private Optional<String> mistake() {
        Integer days = request.unusedDays();
        return oneOf("sort order", sort.replaceFirst("^-", ""), ORDERS.keySet().stream())
                .or(() -> oneOf(
                        "kind",
                        request.kind(),
                        Stream.of("key-pair", "private-key", "public-key", "secret-key", "certificate", "data")))
                .or(() -> oneOf(
                        "key type",
                        request.keyType(),
                        Stream.of(KeyType.values()).map(ObjectView::word)))
                .or(() -> oneOf(
                        "usage", request.usage(), KeyPurpose.USAGES.stream().map(ObjectView::word)))
                .or(() -> oneOf("state", request.state(), KeyEntry.STATES.stream()))
                .or(() -> days != null && days < 1
                        ? Optional.of("The number of days must be at least 1.")
                        : Optional.empty());
    }

    private static Optional<String> oneOf(String what, @Nullable String given, Stream<String> allowed) {
        List<String> words = allowed.toList();
        return given == null || words.contains(given)
                ? Optional.empty()
                : Optional.of("The " + what + " must be one of: " + String.join(", ", words) + ".");
    }

    /** A token with too many objects searches them itself. That can miss a public key or certificate with another label. */
    private RouteResult<Page<ObjectSummary>> objects(TokenDescription token) {
        if (token.objects() <= TokenAccess.MAX_OBJECTS || search.isEmpty()) {
            return access.search(Attributes.NONE, "");
        }
        Octets id = search.length() % 2 == 0 && search.matches("[0-9a-f]+") ? Octets.ofHex(search) : Octets.EMPTY;
        return access.search(Attributes.NONE, search)
                .then(byLabel -> access.having(AttributeType.ID, id)
                        .then(byId -> RouteResult.of(new Page<>(
                                Stream.concat(byLabel.entries().stream(), byId.stream())
                                        .distinct()
                                        .toList(),
                                byLabel.isLast()))));
    }

    private RouteResult<List<KeyEntry>> matching(List<ObjectSummary> objects) {
        List<KeyGroup> groups = KeyGroup.of(objects).stream()
                .filter(group -> group.objects().stream().anyMatch(this::isSearched))
                .toList();
        Comparator<KeyEntry> order = Objects.requireNonNull(ORDERS.get(sort.replaceFirst("^-", "")));
        return access.statistics(
                        groups.stream()
                                .flatMap(group -> group.handles().stream())
                                .toList(),
                        false)
                .then(statistics -> RouteResult.of(groups.stream()
                        .map(group -> KeyEntry.of(group, statistics, now))
                        .filter(this::matches)
                        .sorted(sort.startsWith("-") ? order.reversed() : order)
                        .toList()));
    }

    private boolean isSearched(ObjectSummary object) {
        return KeyEntry.label(object).toLowerCase(Locale.ROOT).contains(search)
                || KeyGroup.bytes(object, AttributeType.ID).toHex().equals(search);
    }

    private boolean matches(KeyEntry key) {
        return (request.kind() == null || request.kind().equals(key.kind()))
                && (request.keyType() == null || request.keyType().equals(key.keyType()))
                && (request.usage() == null || key.usages().contains(request.usage()))
                && (request.state() == null
                        || request.state().equals(key.state())
                        || request.state().equals(key.unusable()))
                && (request.unusedDays() == null || isUnused(key, request.unusedDays()));
    }

    private boolean isUnused(KeyEntry key, int days) {
        return !key.usages().isEmpty()
                && (key.lastUsedAt() == null
                        || LocalDate.ofInstant(Instant.parse(key.lastUsedAt()), ZoneOffset.UTC)
                                .isBefore(now.today().minusDays(days)));
    }
}
