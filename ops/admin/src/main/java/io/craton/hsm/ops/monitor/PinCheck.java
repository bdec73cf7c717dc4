package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.TokenView;
import io.craton.hsm.actors.TokenView.PinStanding;
import io.craton.hsm.actors.admin.TokenDescription;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds locked PINs. Asks the leaders of the tokens only after a change, so an idle node does not. Not thread-safe. */
final class PinCheck {
    /** Limits the work on a busy cluster, where tokens change all the time. */
    static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    private final Supplier<Map<SlotId, Optional<TokenDescription>>> tokens;

    /** A token whose leader is unreachable keeps its findings. */
    private final Map<SlotId, List<Finding>> found = new TreeMap<>();

    private long readNanos;
    private long readAtChange;

    /** Whether every token responded to the last query. */
    private boolean isComplete;

    /** @param tokens reads all tokens; may block for a second */
    PinCheck(Supplier<Map<SlotId, Optional<TokenDescription>>> tokens, long nanos) {
        this.tokens = tokens;
        this.readNanos = nanos - MIN_INTERVAL.toNanos();
    }

    /** @param change increases with every change of a token */
    void refresh(long change, long nanos) {
        if ((isComplete && change == readAtChange) || nanos - readNanos < MIN_INTERVAL.toNanos()) {
            return;
        }
        readNanos = nanos;
        readAtChange = change;
        Map<SlotId, Optional<TokenDescription>> read = tokens.get();
        read.forEach((slot, token) -> token.ifPresent(it -> found.put(slot, check(it))));
        isComplete = read.values().stream().allMatch(Optional::isPresent);
    }

    boolean isComplete() {
        return isComplete;
    }

    List<Finding> findings() {
        return found.values().stream().flatMap(List::stream).toList();
    }

    private static List<Finding> check(TokenDescription token) {
        TokenView view = token.view();
        List<Finding> locked = new ArrayList<>();
        if (view.userPin() == PinStanding.LOCKED) {
            locked.add(locked(view, "user"));
        }
        if (view.soPin() == PinStanding.LOCKED) {
            locked.add(locked(view, "SO"));
        }
        return locked;
    }

    private static Finding locked(TokenView token, String role) {
        String slot = "slot " + token.slot().value();
        return Finding.shared(
                AlertKind.PIN_LOCKED,
                token.label().isBlank() ? slot : token.label().strip(),
                "The " + role + " PIN of the token in " + slot + " is locked.");
    }
}
