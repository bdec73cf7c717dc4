package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a version of a key can work now.
 *
 * @param level {@code enabled}, {@code decrypt-only} or {@code disabled}. It is {@code unknown} instead of enabled if the
 *     token cannot read the key, because nobody is logged in.
 * @param reasons every reason why it cannot do all that its usages allow, such as {@code expired}
 * @param refused the operations that these reasons stop
 * @param workingVersions for the current version, which stands for its key: the other versions that have a higher level
 */
public record AvailabilityView(
        String level, List<String> reasons, List<String> refused, List<Integer> workingVersions) {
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

    /** Whether the key can still do more than this version. */
    public boolean partlyStopped() {
        return !workingVersions.isEmpty();
    }

    /** The level, unless that would hide versions that still work. */
    public String headline() {
        return partlyStopped() ? "partly stopped" : level;
    }

    /** For example {@code version 1 still works}; empty unless the key is {@link #partlyStopped}. */
    public Optional<String> stillWorking() {
        return Optional.of(workingVersions)
                .filter(it -> !it.isEmpty())
                .map(it -> it.size() == 1
                        ? "version " + it.getFirst() + " still works"
                        : it.size() + " other versions still work");
    }

    /** For example {@code decrypt-only (expired)}, or {@code partly stopped (expired, version 1 still works)}. */
    public String inWords() {
        return Availability.inWords(
                headline(),
                Stream.concat(reasons.stream(), stillWorking().stream()).toList());
    }

    /** A sentence for each reason, and one that names the refused operations. Empty if there is no reason. */
    public String explanation() {
        return Stream.of(
                        stillWorking().stream().map(it -> "Although " + it + ", the current one is stopped."),
                        reasons.stream()
                                .flatMap(it -> Obstacle.named(it).stream())
                                .map(Obstacle::text),
                        Stream.of("Refused: " + String.join(", ", refused) + ".")
                                .filter(_ -> !refused.isEmpty()))
                .flatMap(Function.identity())
                .collect(Collectors.joining(" "));
    }
}
