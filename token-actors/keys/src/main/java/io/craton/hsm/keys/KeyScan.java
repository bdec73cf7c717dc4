package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.TokenPage;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The items that a scan has made of some keys of a token, oldest first. It can be short or empty without being the last.
 *
 * @param next where the next scan begins; empty at the end of the token
 */
public record KeyScan<T>(List<T> items, Optional<ObjectHandle> next) {
    private static final int KEYS_PER_READ = 250;

    /** Bounds a list of keys with very long labels, IDs or public keys. */
    private static final long MAX_LISTED_BYTES = 32L << 20;

    /** The keys that the refusal of an ambiguous name lists. */
    private static final int MAX_NAMED = 5;

    /**
     * @param search as for {@link KeyService#list}
     * @param limit only the items of the last key can exceed it
     */
    public static <T> KeyScan<T> of(
            KeyService keys, String search, ObjectHandle after, int limit, Function<Key, Stream<T>> itemsOf) {
        List<T> items = new ArrayList<>();
        // A page cannot be divided. If one has too many items, it is read again with only the keys that are needed.
        int[] size = {Math.min(limit, KEYS_PER_READ)};
        KeyPage last = keys.token()
                .scan(
                        after,
                        at -> {
                            KeyPage page = keys.page(search, at, size[0]);

                            int before = items.size();
                            int taken = take(page, itemsOf, items, limit);
                            if (taken < page.keys().size()) {
                                items.subList(before, items.size()).clear();
                                page = keys.page(search, at, taken);
                                take(page, itemsOf, items, Integer.MAX_VALUE);
                            }
                            boolean isSparse = items.size() - before < taken;
                            size[0] = isSparse ? KEYS_PER_READ : Math.min(limit - items.size(), KEYS_PER_READ);
                            return page;
                        },
                        _ -> items.size() < limit);
        return endingWith(last, items);
    }

    /** Returns the number of keys whose items were added. */
    private static <T> int take(KeyPage page, Function<Key, Stream<T>> itemsOf, List<T> items, int limit) {
        int taken = 0;
        while (taken < page.keys().size() && items.size() < limit) {
            itemsOf.apply(page.keys().get(taken++)).forEach(items::add);
        }
        return taken;
    }

    /** The versions with exactly this label, each as the selected one of its key. It uses the token's index. */
    public static <T> KeyScan<T> labelled(
            KeyService keys, String label, ObjectHandle after, int limit, Function<Key, Stream<T>> itemsOf) {
        List<T> items = new ArrayList<>();
        TokenAccess token = keys.token();
        SearchPage last = token.scan(
                after,
                at -> {
                    SearchPage page = token.ask(new KeyRequest.Search(token.scope(), KeyWords.utf8(label), at));
                    ObjectHandle reached = at;
                    for (SearchPage.Hit hit : page.hits()) {
                        if (items.size() >= limit) {
                            return new SearchPage(List.of(), reached, false);
                        }
                        if (givesLabel(hit.key(), label)) {
                            itemsOf.apply(hit.key()).forEach(items::add);
                        }
                        reached = hit.key().selected();
                    }
                    return page;
                },
                _ -> items.size() < limit);
        return endingWith(last, items);
    }

    /** Whether the selected part is the one that its version has this label from. */
    private static boolean givesLabel(Key key, String label) {
        return key.selectedVersion().label().equals(label)
                && key.selectedVersion().parts().stream()
                        .filter(part -> !part.label().isEmpty())
                        .limit(1)
                        .anyMatch(part -> part.handle().equals(key.selected()));
    }

    private static <T> KeyScan<T> endingWith(TokenPage last, List<T> items) {
        return new KeyScan<>(items, last.isLast() ? Optional.empty() : Optional.of(last.reached()));
    }

    /** See {@link KeyService#list(String, Consumer)}. */
    static boolean list(KeyService keys, String search, Consumer<Key> each) {
        int[] count = {0};
        long[] bytes = {0};
        return keys.token()
                .scan(
                        FoundObjects.START,
                        after -> keys.page(search, after, Math.min(KEYS_PER_READ, KeyService.MAX_LISTED - count[0])),
                        page -> {
                            page.keys().forEach(each);
                            count[0] += page.keys().size();
                            bytes[0] += page.keys().stream()
                                    .mapToLong(KeyNameCache::valueBytes)
                                    .sum();
                            return count[0] < KeyService.MAX_LISTED && bytes[0] < MAX_LISTED_BYTES;
                        })
                .isLast();
    }

    /** The refusal of a name or ID that several keys have, with the first of them. */
    static Refusal ambiguous(KeyService keys, KeySelector selector) {
        Attributes.Builder wanted = switch (selector) {
            case KeySelector.Named(String name) -> Attributes.builder().put(AttributeType.LABEL, KeyWords.utf8(name));
            case KeySelector.WithId(Octets id) -> Attributes.builder().put(AttributeType.ID, id);
            case KeySelector.WithUid(String uid) ->
                Attributes.builder().put(AttributeType.VENDOR_KEY_UID, KeyWords.utf8(uid));
            case KeySelector.WithPermanentName(String name) ->
                Attributes.builder().put(AttributeType.VENDOR_PERMANENT_NAME, KeyWords.utf8(name));
            case KeySelector.WithHandle _ -> throw new IllegalStateException("a handle names one key");
        };
        List<String> matches =
                keys.objects(new ObjectQuery(wanted.build(), "", FoundObjects.START, KEYS_PER_READ)).objects().stream()
                        .flatMap(part -> keys.lookUp(new KeySelector.WithHandle(part.handle())).stream())
                        .map(Key::selectedVersion)
                        .map(it -> KeyWords.handle(it.handle()) + " for "
                                + TokenObject.of(it.main()).inWords())
                        .distinct()
                        .limit(MAX_NAMED)
                        .toList();
        return new Refusal(
                ProblemKind.AMBIGUOUS_NAME,
                "Token " + keys.token().name() + " has several keys " + KeyWords.selection(selector)
                        + ". Select one by its handle" + (matches.isEmpty() ? "" : ": " + String.join(", ", matches))
                        + ".");
    }
}
