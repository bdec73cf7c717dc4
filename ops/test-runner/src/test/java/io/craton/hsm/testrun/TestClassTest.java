package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.testrun.TestClass.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("one")
@Tag("another")
class TestClassTest {
    private static final Path MODULE = Path.of("").toAbsolutePath();

    @Test
    void findsClassesOfAModuleWithTheirTags() {
        List<TestClass> found = TestClass.of(MODULE);

        assertThat(found).contains(new TestClass(MODULE, TestClassTest.class.getName(), Set.of("one", "another")));
        assertThat(found).contains(new TestClass(MODULE, TestQueueTest.class.getName(), Set.of()));
        assertThat(found).extracting(TestClass::simpleName).doesNotContain("InnerTest", "Worker");
    }

    @Test
    void readsFromTagsWhatAClassNeeds() {
        assertThat(tagged().cluster()).isEqualTo(Cluster.UNUSED);
        assertThat(tagged("cluster").cluster()).isEqualTo(Cluster.SHARED);
        assertThat(tagged("cluster", "faults").cluster()).isEqualTo(Cluster.EXCLUSIVE);
        assertThat(tagged("long").tier()).isEqualTo(Tier.LONG);
    }

    private static TestClass tagged(String... tags) {
        return new TestClass(MODULE, "a.SomeIT", Set.of(tags));
    }

    @Nested
    class InnerTest {
        @Test
        void runsWithItsOuterClass() {
            assertThat(getClass().isMemberClass()).isTrue();
        }
    }
}
