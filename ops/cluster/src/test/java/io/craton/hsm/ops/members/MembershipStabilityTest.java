package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembershipStabilityTest {
    private static final GroupId GROUP = new GroupId(1);
    private static final long STEADY = MembershipStability.STEADY.toNanos();

    private final MembershipStability members = new MembershipStability();

    @Test
    void leaseHoldersAreUnknownUntilMembershipIsStable() {
        members.update(GROUP, Set.of("n1", "n2"), 0);
        members.update(GROUP, Set.of("n1", "n2"), STEADY / 2);
        assertThat(members.areCoveredBy(GROUP, Set.of("n1", "n2"), STEADY - 1)).isFalse();
        assertThat(members.areCoveredBy(GROUP, Set.of("n1", "n2"), STEADY)).isTrue();
        assertThat(members.areCoveredBy(GROUP, Set.of("n1"), STEADY)).isFalse();
    }

    @Test
    void aNodeThatWasRemovedCountsUntilItsLeaseHasRunOut() {
        members.update(GROUP, Set.of("n1", "n2", "n3"), 0);
        members.update(GROUP, Set.of("n1", "n2"), 2 * STEADY);
        assertThat(members.areCoveredBy(GROUP, Set.of("n1", "n2"), 2 * STEADY)).isFalse();
        assertThat(members.areCoveredBy(GROUP, Set.of("n1", "n2"), 3 * STEADY)).isTrue();
    }

    @Test
    void nothingIsKnownOfAGroupThatWasNotLookedAt() {
        assertThat(members.areCoveredBy(GROUP, Set.of("n1"), STEADY)).isFalse();
    }
}
