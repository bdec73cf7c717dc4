package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final TestClass SHORT = new TestClass(Path.of("raft"), "a.ShortTest", Set.of());
    private static final TestClass LONG = new TestClass(Path.of("raft"), "a.LongTest", Set.of("long"));

    @Test
    void leavesOutLongTestsUnlessTheyAreWantedOrNamed() {
        Selection all = Selection.of(List.of(), false);
        assertThat(all.includes("raft", SHORT)).isTrue();
        assertThat(all.includes("raft", LONG)).isFalse();

        Selection withLong = Selection.of(List.of(), true);
        assertThat(withLong.includes("raft", LONG)).isTrue();
        assertThat(withLong.withLong(SHORT)).isTrue();

        Selection named = Selection.of(List.of("LongTest"), false);
        assertThat(named.includes("raft", LONG)).isTrue();
        assertThat(named.includes("raft", SHORT)).isFalse();
        assertThat(named.withLong(LONG)).isTrue();
    }

    @Test
    void acceptsModulesAndOneMethod() {
        assertThat(Selection.of(List.of("raft"), false).includes("raft", SHORT)).isTrue();
        assertThat(Selection.of(List.of("ops"), false).includes("raft", SHORT)).isFalse();
        assertThat(Selection.of(List.of("ShortTest#works"), false))
                .isEqualTo(new Selection(List.of("ShortTest"), "works", false));
    }
}
