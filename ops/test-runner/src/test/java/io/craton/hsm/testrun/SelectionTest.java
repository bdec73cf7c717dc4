package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final Path NODE = Path.of("ops/system-tests");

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
        assertThat(included(Selection.of(List.of(), Tier.DEFAULT))).containsExactly(SHORT);
        assertThat(included(Selection.of(List.of(), Tier.FULL))).containsExactly(SHORT, BROWSER, OWN);
        assertThat(included(Selection.of(List.of(), Tier.LONG))).containsExactly(SHORT, BROWSER, OWN, LONG);
    }

    @Test
    void leavesOutTheMethodsOfLaterTiers() {
        assertThat(Selection.of(List.of(), Tier.DEFAULT).excludedTags(SHORT)).containsExactly("full", "long");
        assertThat(Selection.of(List.of(), Tier.FULL).excludedTags(SHORT)).containsExactly("long");
        assertThat(Selection.of(List.of(), Tier.LONG).excludedTags(SHORT)).isEmpty();
    }

    @Test
    void runsANamedClassCompletely() {
        Selection named = Selection.of(List.of("LongIT"), Tier.DEFAULT);

        assertThat(included(named)).containsExactly(LONG);
        assertThat(named.excludedTags(LONG)).isEmpty();
    }

    @Test
    void acceptsModulesAndOneMethod() {
        assertThat(included(Selection.of(List.of("raft"), Tier.FULL))).containsExactly(SHORT);
        assertThat(included(Selection.of(List.of("ops"), Tier.FULL))).containsExactly(BROWSER, OWN);
        assertThat(Selection.of(List.of("ShortTest#works"), Tier.DEFAULT))
                .isEqualTo(new Selection(List.of("ShortTest"), "works", Tier.DEFAULT));
    }
}
