package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyScan;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.inventory.InventoryApi.KeyMatch;
import io.craton.hsm.ops.api.inventory.InventoryApi.KeyMatches;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds keys in all tokens, with work that does not depend on their size: an exact label through the index, and a part
 * of one among the oldest objects. Like the inventory, it needs no PIN and leaves out secrets.
 *
 * @param maxPages how many pages of each token are read
 */
record ClusterKeySearch(NodeAccess node, int maxPages) {
    static final int MAX_MATCHES = 20;
    static final int MAX_CHARS = 256;

    /** About 10 000 objects. */
    private static final int MAX_PAGES = 20;

    private static final int TOKENS_AT_ONCE = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private enum Gap {
        LOCKED("Private and secret keys were not searched in %s, because nobody is logged in."),
        LARGE("Only the oldest keys were searched in %s. The exact label finds any key."),
        SILENT("There was no answer from %s.");

        private final String sentence;

        Gap(String sentence) {
            this.sentence = sentence;
        }
    }

    private record Searched(String token, List<KeyMatch> keys, List<Gap> gaps) {
        static Searched silent(SlotId slot) {
            return new Searched(Wording.token("", slot.value()), List.of(), List.of(Gap.SILENT));
        }
    }

    ClusterKeySearch(NodeAccess node) {
        this(node, MAX_PAGES);
    }

    KeyMatches find(ApiCall<?> call, String text) {
        if (text.isBlank() || text.length() > MAX_CHARS) {
            throw Refusal.malformed("Enter 1 to " + MAX_CHARS + " characters of a label.");
        }
        ApiCall<?> brief = call.withDeadline(System.nanoTime() + TIMEOUT.toNanos());
        TokenSlots slots = node.serving()
                .admin()
                .tokenSlots(System.nanoTime() + TIMEOUT.toNanos() / 3)
                .within(call.caller().tokensFor(AdminOperation.KEY_FIND));
        List<Searched> tokens = new ArrayList<>(slots.found().stream()
                .gather(Gatherers.mapConcurrent(
                        TOKENS_AT_ONCE, slot -> search(OperatorApplication.keys(node, brief, slot), text)))
                .toList());
        slots.silent().forEach(slot -> tokens.add(Searched.silent(slot)));
        List<KeyMatch> all = tokens.stream()
                .flatMap(it -> it.keys().stream())
                .distinct()
                .sorted(Comparator.comparing((KeyMatch it) -> !it.label().equals(text))
                        .thenComparing(KeyMatch::label))
                .toList();
        List<String> gaps = new ArrayList<>();
        for (Gap gap : Gap.values()) {
            List<String> names = tokens.stream()
                    .filter(it -> it.gaps().contains(gap))
                    .map(Searched::token)
                    .toList();
            if (!names.isEmpty()) {
                gaps.add(gap.sentence.formatted(KeyWording.list(names)));
            }
        }
        if (all.size() > MAX_MATCHES) {
            gaps.add("More than " + MAX_MATCHES + " keys match. Enter more of the label.");
        }
        return new KeyMatches(all.stream().limit(MAX_MATCHES).toList(), gaps);
    }

    private Searched search(KeyService keys, String text) {
        try {
            List<Key.Version> exact = KeyScan.labelled(
                            keys, text, FoundObjects.START, MAX_MATCHES + 1, ClusterKeySearch::listed)
                    .items();
            List<Key.Version> partial = new ArrayList<>();
            int[] pages = {0};
            KeyPage last = keys.scan(text, MAX_MATCHES + 1, page -> {
                page.keys().stream().flatMap(ClusterKeySearch::listed).forEach(partial::add);
                return ++pages[0] < maxPages && partial.size() <= MAX_MATCHES;
            });
            List<Gap> gaps = new ArrayList<>();
            if (last.isLocked() && last.tokenObjects() > 0) {
                gaps.add(Gap.LOCKED);
            }
            if (!last.isLast() && partial.size() <= MAX_MATCHES) {
                gaps.add(Gap.LARGE);
            }
            int slot = keys.slot().value();
            List<KeyMatch> matches = Stream.concat(exact.stream(), partial.stream())
                    .map(it -> new KeyMatch(
                            slot,
                            last.token(),
                            KeyWording.handle(it.handle()),
                            it.label(),
                            new KeyDescription(it).algorithm()))
                    .toList();
            return new Searched(Wording.token(last.token(), slot), matches, gaps);
        } catch (Refusal _) {
            return Searched.silent(keys.slot());
        }
    }

    private static Stream<Key.Version> listed(Key key) {
        return Stream.of(key.selectedVersion())
                .filter(it -> it.isLocked() || it.main().isKey());
    }
}
