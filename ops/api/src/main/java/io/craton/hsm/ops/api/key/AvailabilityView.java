package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Obstacle;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a version of a key can work now.
 *
 * @param level {@code enabled}, {@code decrypt-only} or {@code disabled}. It is {@code unknown} instead of enabled if the
 *     token cannot read the key, because nobody is logged in.
 * @param reasons every reason why it cannot do all that its usages allow, such as {@code expired}
 * @param refused the operations that these reasons stop
 */
public record AvailabilityView(String level, List<String> reasons, List<String> refused) {
    public static final String UNKNOWN = "unknown";

    /** The levels and the reasons, by which a list can be filtered. */
    public static final List<String> WORDS = Stream.concat(
                    Stream.of(Availability.Level.values()).map(Availability.Level::word),
                    Stream.of(Obstacle.values()).map(Obstacle::word))
            .toList();

    /** Whether the word is its level or one of its reasons. */
    public boolean matches(String word) {
        return level.equals(word) || reasons.contains(word);
    }

    public boolean has(Obstacle reason) {
        return reasons.contains(reason.word());
    }

    public boolean unrestricted() {
        return matches(Availability.Level.ENABLED.word()) && reasons.isEmpty();
    }

    /** For example {@code decrypt-only (expired)}. */
    public String inWords() {
        return Availability.inWords(level, reasons);
    }

    /** A sentence for each reason, and one that names the refused operations. Empty if there is no reason. */
    public String explanation() {
        return Stream.concat(
                        reasons.stream()
                                .flatMap(it -> Obstacle.named(it).stream())
                                .map(Obstacle::text),
                        Stream.of("Refused: " + String.join(", ", refused) + ".")
                                .filter(_ -> !refused.isEmpty()))
                .collect(Collectors.joining(" "));
    }
}
