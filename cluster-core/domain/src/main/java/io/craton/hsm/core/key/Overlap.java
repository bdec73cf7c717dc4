package io.craton.hsm.core.key;

import java.time.Duration;

/**
 * How long the previous version of a key stays active after a rotation.
 *
 * @param isChosen by somebody, so that it ends on time. Otherwise it goes on while the version is in use.
 */
public record Overlap(Duration period, boolean isChosen) {
    public static final Overlap DEFAULT = new Overlap(Duration.ofDays(7), false);

    public static Overlap of(Duration chosen) {
        return new Overlap(chosen, true);
    }

    public long millis() {
        return period.toMillis();
    }
}
