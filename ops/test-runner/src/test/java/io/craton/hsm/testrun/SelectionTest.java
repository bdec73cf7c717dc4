package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final Path NODE = Path.of("ops/system-tests");
    private static final Set<Part> ALL = Set.of(Part.values());

    private static final TestClass SHORT = new TestClass(Path.of("raft"), "a.ShortTest", Set.of());
    private static final TestClass BROWSER = new TestClass(NODE, "a.BrowserIT", Set.of("cluster", "full"));
    private static final TestClass OWN = new TestClass(NODE, "a.OwnIT", Set.of("own-cluster"));
    private static final TestClass LONG = new TestClass(NODE, "a.LongIT", Set.of("faults", "long"));

    private static Stream<TestClass> included(Selection selection) {
        return Stream.of(SHORT, BROWSER, OWN, LONG)
                .filter(test -> selection.includes(test.module().toString(), test));
    }

    @Test
    void eachTierAddsToTheOneBefore() {
        assertThat(included(Selection.of(List.of(), Tier.DEFAULT, ALL))).containsExactly(SHORT);
        assertThat(included(Selection.of(List.of(), Tier.FULL, ALL))).containsExactly(SHORT, BROWSER, OWN);
        assertThat(included(Selection.of(List.of(), Tier.LONG, ALL))).containsExactly(SHORT, BROWSER, OWN, LONG);
    }

    @Test
    void leavesOutTheMethodsOfLaterTiers() {
        assertThat(Selection.of(List.of(), Tier.DEFAULT, ALL).excludedTags(SHORT))
                .containsExactly("full", "long");
        assertThat(Selection.of(List.of(), Tier.FULL, ALL).excludedTags(SHORT)).containsExactly("long");
        assertThat(Selection.of(List.of(), Tier.LONG, ALL).excludedTags(SHORT)).isEmpty();
    }

    @Test
    void runsANamedClassCompletely() {
        Selection named = Selection.of(List.of("LongIT"), Tier.DEFAULT, ALL);

        assertThat(included(named)).containsExactly(LONG);
        assertThat(named.excludedTags(LONG)).isEmpty();
    }

    @Test
    void thePartsTogetherRunEveryClassOnce() {
        assertThat(ALL.stream().flatMap(part -> included(Selection.of(List.of(), Tier.LONG, Set.of(part)))))
                .containsExactlyInAnyOrder(SHORT, BROWSER, OWN, LONG);
    }

    @Test
    void acceptsModulesAndOneMethod() {
        assertThat(included(Selection.of(List.of("raft"), Tier.FULL, ALL))).containsExactly(SHORT);
        assertThat(included(Selection.of(List.of("ops"), Tier.FULL, ALL))).containsExactly(BROWSER, OWN);
        assertThat(Selection.of(List.of("ShortTest#works"), Tier.DEFAULT, ALL))
                .isEqualTo(new Selection(List.of("ShortTest"), "works", Tier.DEFAULT, ALL));
    }
}
