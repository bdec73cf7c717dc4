package io.craton.hsm.formats.query;

import io.craton.hsm.core.id.Caller;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * How often one application or operator performed one operation.
 *
 * @param sources the addresses and local users in sorted order, at most {@link #MAX_SOURCES}
 * @param moreSources whether there were more
 */
public record UseCount(
        Use use, long succeeded, long refused, Instant first, Instant last, List<String> sources, boolean moreSources) {
    static final int MAX_SOURCES = 8;

    /** Who did what. */
    public record Use(Caller.Kind kind, String name, String operation) {}

    UseCount plus(UseCount other) {
        List<String> all = sources.containsAll(other.sources)
                ? sources
                : Stream.concat(sources.stream(), other.sources.stream())
                        .distinct()
                        .sorted()
                        .toList();
        return new UseCount(
                use,
                succeeded + other.succeeded,
                refused + other.refused,
                first.isAfter(other.first) ? other.first : first,
                last.isBefore(other.last) ? other.last : last,
                all.size() > MAX_SOURCES ? List.copyOf(all.subList(0, MAX_SOURCES)) : all,
                moreSources || other.moreSources || all.size() > MAX_SOURCES);
    }
}
