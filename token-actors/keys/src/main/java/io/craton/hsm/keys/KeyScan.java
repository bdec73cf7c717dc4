package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.TokenPage;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a scan over the keys of a token, mapped to items, oldest first. It can be short or empty without being
 * the last.
 *
 * @param next where the next scan begins; empty at the end of the token
 */
public record KeyScan<T>(List<T> items, Optional<ObjectHandle> next) {

    /**
     * @param search as for {@link KeyService#list}
     * @param limit only the items of the last key can exceed it
     */
    public static <T> KeyScan<T> of(
            KeyService keys,
            KeyGroup group,
            String search,
            ObjectHandle after,
            int limit,
            Function<Key, Stream<T>> itemsOf) {
        List<T> items = new ArrayList<>();
        // A page cannot be divided. If one has too many items, it is read again with only the keys that are needed.
        int[] size = {Math.min(limit, TokenKeyAccess.KEYS_PER_READ)};
        KeyPage last = keys.token()
                .scan(
                        after,
                        at -> {
                            KeyPage page = keys.page(group, search, at, size[0]);

                            int before = items.size();
                            int taken = take(page, itemsOf, items, limit);
                            if (taken < page.keys().size()) {
                                items.subList(before, items.size()).clear();
                                page = keys.page(group, search, at, taken);
                                take(page, itemsOf, items, Integer.MAX_VALUE);
                            }
                            boolean isSparse = items.size() - before < taken;
                            size[0] = isSparse
                                    ? TokenKeyAccess.KEYS_PER_READ
                                    : Math.min(limit - items.size(), TokenKeyAccess.KEYS_PER_READ);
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
                    SearchPage page = token.ask(new KeyRequest.Search(token.scope(), Octets.utf8(label), at));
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
}
