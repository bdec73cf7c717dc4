package io.craton.hsm.core.token;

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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects the deletions and then the rotations that are due, in short steps. It reads no others. Not thread-safe. */
public final class DueScan {
    /** The keys that one step reads from each index, of at most {@link VersionLedger#MAX_SCHEDULES}. */
    static final int STEP = 128;

    /** Those that can be carried out come first, so the others do not block them. */
    private static final int MAX_DUE = 512;

    /** When to ask again while the nodes disagree about the time. */
    private static final long UNAGREED_MILLIS = 10_000;

    private final KeyClock clock;
    private final List<DueKeys.Due> possible = new ArrayList<>();
    private final List<DueKeys.Due> blocked = new ArrayList<>();
    private final Cursor deletions = new Cursor();
    private final Cursor rotations = new Cursor();

    public DueScan(KeyClock clock) {
        this.clock = clock;
    }

    /** Empty if another step must follow, which may get a later state. */
    public Optional<DueKeys> step(TokenKeys keys) {
        Optional<String> token = keys.state().identity().map(TokenState.Identity::label);
        // The keys of an unfinished restore must not be rotated.
        VersionLedger ledger = token.isPresent() ? keys.versions() : VersionLedger.EMPTY;
        if (!deletions.finishes(ledger.deletionsByTime(), series -> addDeletion(keys, series))
                || !rotations.finishes(ledger.scheduled(), key -> addRotation(keys, key))) {
            return Optional.empty();
        }
        return Optional.of(new DueKeys(
                token.orElse(""),
                Stream.concat(possible.stream(), blocked.stream())
                        .limit(MAX_DUE)
                        .toList(),
                Stream.concat(deletions.nextMillis.stream(), rotations.nextMillis.stream())
                        .min(Comparator.naturalOrder())
                        .map(due -> clock.isAgreed() ? due - clock.millis() : UNAGREED_MILLIS)));
    }

    private final class Cursor {
        private HandleIndex.Entry reached = HandleIndex.Entry.START;
        private Optional<Long> nextMillis = Optional.empty();

        /** Passes on the next members that are due, and returns whether no more are needed. */
        boolean finishes(HandleIndex byTime, Consumer<ObjectHandle> due) {
            List<HandleIndex.Entry> next = byTime.after(reached).limit(STEP).toList();
            for (HandleIndex.Entry entry : next) {
                if (!clock.hasReached(entry.group())) {
                    nextMillis = Optional.of(entry.group());
                    return true;
                }
                due.accept(entry.member());
                reached = entry;
            }
            return next.size() < STEP || possible.size() >= MAX_DUE;
        }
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
