package io.craton.hsm.testrun;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** How much is tested. Each tier includes the ones before it. Classes and methods name their tier in a JUnit tag. */
enum Tier {
    /** Tests without such a tag: {@code bin/test}. */
    DEFAULT,
    /** Further real clients, browsers, packages and clusters: {@code bin/test --full}. */
    FULL,
    /** Endurance: {@code bin/test --long}. */
    LONG;

    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean includes(Tier other) {
        return compareTo(other) >= 0;
    }

    /** The tags of the tests that this tier leaves out. */
    List<String> excludedTags() {
        return Stream.of(values())
                .filter(tier -> !includes(tier))
                .map(Tier::tag)
                .toList();
    }
}
