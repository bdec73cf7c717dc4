package io.craton.hsm.core.key;

import io.craton.hsm.core.limit.LimitedOperation;
import java.util.List;
import java.util.Locale;

/**
 * Whether a key or one of its versions can work now, and every reason why it cannot. It describes what the token does,
 * and decides nothing. It holds for all callers, so it ignores grants, rates and the rules for single mechanisms.
 *
 * @param obstacles in their natural order. An enabled key has one if only some of its operations are refused.
 * @param refused the operations that the attributes allow, but the obstacles do not; empty for a secret
 */
public record Availability(Level level, List<Obstacle> obstacles, List<LimitedOperation> refused) {
    public enum Level {
        /** It can protect new data, or nothing restricts it. A secret can be read. */
        ENABLED,
        /** It can at most verify, decrypt, unwrap and decapsulate. A secret is not active, but can be read. */
        DECRYPT_ONLY,
        /** Nothing works that needs its private or secret value. */
        DISABLED;

        /** The name in the APIs, such as {@code decrypt-only}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public boolean isEnabled() {
        return level == Level.ENABLED;
    }

    public boolean has(Obstacle obstacle) {
        return obstacles.contains(obstacle);
    }

    public List<String> reasonWords() {
        return obstacles.stream().map(Obstacle::word).toList();
    }

    /** For example {@code decrypt-only (expired, suspended)}. */
    public String inWords() {
        return inWords(level.word(), reasonWords());
    }

    public static String inWords(String level, List<String> reasons) {
        return level + (reasons.isEmpty() ? "" : " (" + String.join(", ", reasons) + ")");
    }
}
