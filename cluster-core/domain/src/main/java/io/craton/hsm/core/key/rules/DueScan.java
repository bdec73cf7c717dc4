package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.token.TokenState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects one page of the deletions and rotations that are due, the oldest first and in short steps. It reads no other
 * keys. Not thread-safe.
 */
public final class DueScan {
    /** The keys that one step reads. */
    static final int STEP = 128;

    /** A page ends after this many keys, even if none of them can be changed. */
    static final int MAX_READ = 2_048;

    /** Those that can be carried out come first, so the others do not block them. */
    static final int MAX_DUE = 512;

    /** When to ask again while the nodes disagree about the time. */
    private static final long UNAGREED_MILLIS = 10_000;

    private final KeyClock clock;
    private final List<DueKeys.Due> possible = new ArrayList<>();
    private final List<DueKeys.Due> blocked = new ArrayList<>();
    private HandleIndex.Entry reached;
    private int read;

    public DueScan(KeyClock clock, HandleIndex.Entry after) {
        this.clock = clock;
        this.reached = after;
    }

    /** Empty if another step must follow, which may get a later state. */
    public Optional<DueKeys> step(TokenKeys keys) {
        // The keys of an unfinished restore must not be rotated.
        VersionLedger ledger = keys.state().identity().isPresent() ? keys.versions() : VersionLedger.EMPTY;
        List<HandleIndex.Entry> deletions =
                ledger.deletionsByTime().after(reached).limit(STEP).toList();
        List<HandleIndex.Entry> rotations =
                ledger.scheduled().after(reached).limit(STEP).toList();
        List<HandleIndex.Entry> both = Stream.concat(deletions.stream(), rotations.stream())
                .sorted()
                .distinct()
                .limit(STEP)
                .toList();
        for (HandleIndex.Entry entry : both) {
            if (!clock.hasReached(entry.group())) {
                long waitMillis = clock.isAgreed() ? entry.group() - clock.millis() : UNAGREED_MILLIS;
                return Optional.of(page(keys, Optional.of(waitMillis), Optional.empty()));
            }
            if (read++ == MAX_READ || possible.size() == MAX_DUE) {
                return Optional.of(page(keys, Optional.of(0L), Optional.of(reached)));
            }
            if (deletions.contains(entry)) {
                addDeletion(keys, entry.member());
            }
            if (rotations.contains(entry)) {
                addRotation(keys, entry.member());
            }
            reached = entry;
        }
        return both.size() < STEP ? Optional.of(page(keys, Optional.empty(), Optional.empty())) : Optional.empty();
    }

    /** Deletions come first, so that no key is rotated just before it is destroyed. */
    private DueKeys page(TokenKeys keys, Optional<Long> nextInMillis, Optional<HandleIndex.Entry> next) {
        return new DueKeys(
                keys.state().identity().map(TokenState.Identity::label).orElse(""),
                Stream.of(possible, blocked)
                        .flatMap(list -> list.stream().sorted(Comparator.comparing(it -> !it.isDeletion())))
                        .limit(MAX_DUE)
                        .toList(),
                nextInMillis,
                next);
    }

    private void addDeletion(TokenKeys keys, ObjectHandle series) {
        ObjectHandle newest = keys.versions().inSeries(series).getLast().key();
        ScheduledDeletion deletion = keys.versions().deletionOf(series).orElseThrow();
        add(keys, newest, true, keys.obstacle(newest, deletion, clock.epoch()));
    }

    /** The schedule of a disabled key rests, and is not overdue. */
    private void addRotation(TokenKeys keys, ObjectHandle key) {
        if (keys.state().lifecycles().states().of(key).holds().isEmpty()) {
            add(keys, key, false, obstacle(keys, key));
        }
    }

    private void add(TokenKeys keys, ObjectHandle key, boolean isDeletion, Optional<KeyRefusal> obstacle) {
        List<DueKeys.Due> list = obstacle.isEmpty() ? possible : blocked;
        if (list.size() < MAX_DUE) {
            list.add(new DueKeys.Due(key, name(keys, key), isDeletion, obstacle));
        }
    }

    private static String name(TokenKeys keys, ObjectHandle main) {
        return keys.partsOf(main).stream()
                .flatMap(handle -> keys.part(handle).stream())
                .map(part -> Printable.shortened(new String(part.label().toByteArray(), StandardCharsets.UTF_8)))
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Optional<KeyRefusal> obstacle(TokenKeys keys, ObjectHandle key) {
        if (keys.inStage(key, Key.Stage.STAGED).isPresent()) {
            return Optional.of(KeyRefusal.ALREADY_STAGED);
        }
        if (keys.stateOf(key, clock.millis()) != KeyState.ACTIVE) {
            return Optional.of(KeyRefusal.WRONG_STATE);
        }
        return keys.part(key).isEmpty() ? Optional.of(KeyRefusal.NO_LOGIN) : Optional.empty();
    }
}
