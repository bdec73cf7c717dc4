package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestQueueTest {
    private static final Path CORE = Path.of("core");
    private static final Path OPS = Path.of("ops");

    private static final TestClass QUICK = new TestClass(CORE, "QuickTest", Set.of());
    private static final TestClass SLOW = new TestClass(CORE, "SlowTest", Set.of());
    private static final TestClass OTHER = new TestClass(OPS, "OtherTest", Set.of());
    private static final TestClass BROWSER = new TestClass(OPS, "BrowserIT", Set.of());
    private static final TestClass SHARING = new TestClass(OPS, "SharingIT", Set.of("cluster"));
    private static final TestClass SHARING_TOO = new TestClass(OPS, "SharingTooIT", Set.of("cluster"));
    private static final TestClass KILLING = new TestClass(OPS, "KillingIT", Set.of("faults"));
    private static final TestClass PAUSING = new TestClass(OPS, "PausingIT", Set.of("faults"));

    private static TestQueue queue(TestClass... classes) {
        Map<TestClass, Double> seconds = Map.of(SLOW, 9.0, QUICK, 1.0, OTHER, 5.0);
        TestQueue queue = new TestQueue(test -> seconds.getOrDefault(test, 0.0));
        queue.add(List.of(classes));
        queue.endBuild();
        return queue;
    }

    @Test
    void runsIntegrationTestsFirstAndThenTheLongest() {
        TestQueue queue = queue(QUICK, SLOW, BROWSER, SHARING);

        assertThat(queue.take(null)).contains(SHARING);
        assertThat(queue.take(null)).contains(BROWSER);
        assertThat(queue.take(null)).contains(SLOW);
        assertThat(queue.take(null)).contains(QUICK);
        assertThat(queue.take(null)).isEmpty();
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void keepsClassesThatStopNodesFromThoseThatShareTheCluster() {
        TestQueue queue = queue(KILLING, PAUSING, SHARING, SHARING_TOO);

        assertThat(queue.take(null)).contains(SHARING);
        assertThat(queue.take(null)).contains(SHARING_TOO);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(SHARING);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(SHARING_TOO);

        assertThat(queue.take(null)).contains(KILLING);
        assertThat(queue.take(null)).isEmpty();
        assertThat(queue.isEmpty()).isFalse();
        queue.ended(KILLING);
        assertThat(queue.take(null)).contains(PAUSING);
    }

    @Test
    void runsClassesWithTheirOwnClusterLastAndAlone() {
        TestClass first = new TestClass(OPS, "FirstIT", Set.of("own-cluster"));
        TestClass second = new TestClass(OPS, "SecondIT", Set.of("own-cluster"));
        TestQueue queue = queue(first, second, KILLING, QUICK);

        assertThat(queue.take(null)).contains(KILLING);
        assertThat(queue.take(null)).contains(QUICK);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(KILLING);
        assertThat(queue.needsCluster()).isFalse();
        assertThat(queue.take(null)).isEmpty();
        queue.ended(QUICK);
        assertThat(queue.take(null)).contains(first);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(first);
        assertThat(queue.take(null)).contains(second);
    }

    @Test
    void runsOtherClassesBesideOneThatStopsNodes() {
        TestQueue queue = queue(KILLING, PAUSING, QUICK);

        assertThat(queue.take(null)).contains(KILLING);
        assertThat(queue.take(null)).contains(QUICK);
    }

    @Test
    void givesAWorkerShortTestsOfItsOwnModuleFirst() {
        TestQueue queue = queue(SLOW, OTHER, QUICK, BROWSER);

        assertThat(queue.take(QUICK.module())).contains(BROWSER);
        assertThat(queue.take(OTHER.module())).contains(OTHER);
        assertThat(queue.take(OTHER.module())).contains(SLOW);
        assertThat(queue.has(QUICK.module())).isTrue();
        assertThat(queue.has(OTHER.module())).isFalse();
    }

    @Test
    void assignsAWorkerToAModuleWithoutOne() {
        TestQueue queue = queue(SLOW, OTHER, QUICK);

        assertThat(queue.take(null)).contains(SLOW);
        assertThat(queue.take(null)).contains(OTHER);
        assertThat(queue.take(null)).contains(QUICK);
    }

    @Test
    void runsOnlyComputingClassesBesideTheBuildAndNoTimersBesideThem() {
        TestClass vectors = new TestClass(CORE, "VectorConformanceTest", Set.of());
        TestClass simulation = new TestClass(CORE, "ClusterSimulationTest", Set.of());
        TestQueue queue = new TestQueue(_ -> 0);
        queue.add(List.of(QUICK, SHARING, vectors, simulation));

        assertThat(queue.take(null)).contains(vectors);
        assertThat(queue.take(null)).isEmpty();
        queue.endBuild();
        assertThat(queue.take(null)).contains(simulation);
        queue.ended(vectors);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(simulation);
        assertThat(queue.take(null)).contains(SHARING);
        assertThat(queue.take(null)).contains(QUICK);
    }

    @Test
    void needsTheClusterUntilTheLastClassThatUsesItHasEnded() {
        TestQueue queue = queue(SHARING, KILLING, QUICK);

        assertThat(queue.take(null)).contains(SHARING);
        queue.ended(SHARING);
        assertThat(queue.needsCluster()).isTrue();
        assertThat(queue.take(null)).contains(KILLING);
        assertThat(queue.needsCluster()).isTrue();
        queue.ended(KILLING);
        assertThat(queue.needsCluster()).isFalse();
    }

    @Test
    void runsTwoClassesWithASingleNodeTogetherButNotBesideACluster() {
        List<TestClass> single = Stream.of("AIT", "BIT", "CIT")
                .map(name -> new TestClass(OPS, name, Set.of("own-node")))
                .toList();
        TestClass three = new TestClass(OPS, "ThreeIT", Set.of("own-cluster"));
        TestQueue queue = queue(three, single.get(0), single.get(1), single.get(2), SHARING);

        assertThat(queue.take(null)).contains(SHARING);
        assertThat(queue.take(null)).isEmpty();
        queue.ended(SHARING);

        assertThat(queue.take(null)).contains(single.get(0));
        assertThat(queue.take(null)).contains(single.get(1));
        assertThat(queue.take(null)).isEmpty();
        queue.ended(single.get(0));
        assertThat(queue.take(null)).contains(single.get(2));
        queue.ended(single.get(1));
        assertThat(queue.take(null)).isEmpty();
        queue.ended(single.get(2));
        assertThat(queue.take(null)).contains(three);
    }
}
