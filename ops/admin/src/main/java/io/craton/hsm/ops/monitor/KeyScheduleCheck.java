package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.keys.lifecycle.RotationScheduler.Overdue;
import io.craton.hsm.keys.lifecycle.RotationScheduler.OverdueKey;
import io.craton.hsm.ops.alerts.AlertKind;
import java.util.List;
import java.util.stream.Collectors;

/** Reports scheduled rotations and deletions that are overdue. */
final class KeyScheduleCheck {
    /** The keys that an alert names; it counts the others. */
    private static final int MAX_NAMED = 2;

    private KeyScheduleCheck() {}

    /** One finding for each token. */
    static List<Finding> of(List<Overdue> tokens) {
        return tokens.stream().map(KeyScheduleCheck::finding).toList();
    }

    private static Finding finding(Overdue it) {
        int others = it.keys().size() - MAX_NAMED;
        return Finding.ofKeys(
                AlertKind.KEY_SCHEDULE_OVERDUE,
                it.token().isBlank() ? "slot " + it.slot().value() : it.token().strip(),
                names -> it.keys().stream()
                                .limit(MAX_NAMED)
                                .map(key -> "In " + Finding.token(it.token(), it.slot()) + ", "
                                        + names.apply(key.name())
                                        + (key.isDeletion() ? " is due for deletion: " : " is due for rotation: ")
                                        + reason(key))
                                .collect(Collectors.joining(" "))
                        + (others > 0 ? " Further overdue keys: " + others + "." : ""));
    }

    private static String reason(OverdueKey key) {
        return key.obstacle()
                .map(KeyRefusal::text)
                .or(() -> key.failure().map(fault -> "The last attempt failed. " + FaultText.of(fault)))
                .orElse("It is being attempted.");
    }
}
