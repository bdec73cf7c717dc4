package io.craton.hsm.core.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.feature.ClusterLevel.Decision;
import io.craton.hsm.core.feature.ClusterLevel.Member;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a cluster may use the features of a newer build. */
class ClusterLevelTest {
    private static final ClusterLevel TWO = new ClusterLevel(2);

    private static Member member(String name, int level) {
        return new Member(name, OptionalInt.of(level));
    }

    private static Member silent(String name) {
        return new Member(name, OptionalInt.empty());
    }

    @Test
    void theBuildHasTheLevelOfItsNewestFeature() {
        assertThat(BuildLevel.get())
                .isEqualTo(Stream.of(Feature.values())
                        .mapToInt(Feature::level)
                        .max()
                        .orElseThrow());
    }

    @Test
    void raisesTheLevelThatEveryNodeHas() {
        assertThat(TWO.raiseTo(3, List.of(member("n1", 3), member("n2", 4))))
                .isEqualTo(new Decision.Raise(new ClusterLevel.Raised(3)));
        assertThat(TWO.after(new ClusterLevel.Raised(3)).level()).isEqualTo(3);
    }

    @Test
    void namesTheNodesThatLackIt() {
        List<Member> members = List.of(member("n1", 3), member("n2", 2), silent("n3"));
        assertThat(TWO.raiseTo(3, members)).isEqualTo(new Decision.Refused(List.of(member("n2", 2), silent("n3"))));
    }

    @Test
    void doesNothingIfTheLevelIsAlreadyReached() {
        assertThat(TWO.raiseTo(2, List.of(silent("n1")))).isEqualTo(new Decision.Nothing());
        assertThat(TWO.raiseTo(1, List.of(member("n1", 1)))).isEqualTo(new Decision.Nothing());
    }

    @Test
    void isNeverLowered() {
        assertThat(TWO.after(new ClusterLevel.Raised(1))).isEqualTo(TWO);
    }

    @Test
    void startsAtTheHighestCommonLevelOnceAllNodesAnswer() {
        assertThat(ClusterLevel.NONE.founding(List.of(member("n1", 3), member("n2", 2))))
                .hasValue(2);
        assertThat(ClusterLevel.NONE.founding(List.of(member("n1", 3), silent("n2"))))
                .isEmpty();
        assertThat(TWO.founding(List.of(member("n1", 3)))).isEmpty();
    }

    @Test
    void aFeatureIsInTheLevelsFromItsOwnOn() {
        assertThat(Feature.SYNTHETIC.isIn(ClusterLevel.NONE)).isFalse();
        assertThat(Feature.SYNTHETIC.isIn(new ClusterLevel(1))).isFalse();
        assertThat(Feature.SYNTHETIC.isIn(TWO)).isTrue();
        assertThat(Feature.SYNTHETIC.isIn(new ClusterLevel(3))).isTrue();
    }

    @Test
    void isReadAsItWasWritten() {
        assertThat(TWO.encode()).containsExactly(1, 0, 0, 0, 2);
        assertThat(ClusterLevel.decode(TWO.encode())).isEqualTo(TWO);
        ClusterLevel.Raised raised = new ClusterLevel.Raised(7);
        assertThat(ClusterLevel.decodeEvent(ClusterLevel.encodeEvent(raised))).isEqualTo(raised);
    }

    @Test
    void refusesRecordsThatAreUnknown() {
        for (byte[] bytes : new byte[][] {{}, {2, 0, 0, 0, 2}, {1, 0, 0, 2}, {1, 0, 0, 0, 2, 0}, {1, -1, 0, 0, 0}}) {
            assertThatThrownBy(() -> ClusterLevel.decode(bytes)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
