package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardTest {
    private static final TestClass ALONE = new TestClass(Path.of("ops"), "AloneIT", Set.of("own-cluster"));

    private static List<TestClass> units(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new TestClass(Path.of("raft"), "Unit" + i + "Test", Set.of()))
                .toList();
    }

    @Test
    void theShardsTogetherRunEveryClassOnceInWhateverOrderTheyFindThem() {
        List<TestClass> all = units(10);

        assertThat(Stream.of(
                                Shard.parse("1/3").select(all, _ -> 0),
                                Shard.parse("2/3").select(all.reversed(), _ -> 0),
                                Shard.parse("3/3").select(all, _ -> 0))
                        .flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void aClassThatRunsAloneWeighsAsMuchAsThreeThatRunTogether() {
        List<TestClass> all = Stream.concat(units(3).stream(), Stream.of(ALONE)).toList();

        assertThat(Shard.parse("1/2").select(all, _ -> 60)).containsExactly(ALONE);
        assertThat(Shard.parse("2/2").select(all, _ -> 60)).isEqualTo(units(3));
    }

    @Test
    void refusesANumberAboveTheCount() {
        assertThatIllegalArgumentException().isThrownBy(() -> Shard.parse("3/2"));
    }
}
