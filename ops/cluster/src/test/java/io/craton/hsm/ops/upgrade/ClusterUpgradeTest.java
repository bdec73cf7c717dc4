package io.craton.hsm.ops.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.admin.NodeDescription.MemberStatus;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.core.feature.ClusterLevel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterUpgradeTest {
    @Test
    void countsEveryMemberReportedByTheLeaderEvenIfUnknownHere() {
        assertThat(ClusterUpgrade.members(List.of(node("n1", "n1", "n2", "n4"), node("n2"), node("n3"))))
                .contains(List.of(
                        new ClusterLevel.Member("n1", OptionalInt.of(2)),
                        new ClusterLevel.Member("n2", OptionalInt.of(2)),
                        new ClusterLevel.Member("n4", OptionalInt.empty())));
    }

    @Test
    void knowsNoMembersWhileNoLeaderReportsThem() {
        assertThat(ClusterUpgrade.members(List.of(node("n1"), new NodeAnswer.Silent("n2", Optional.empty()))))
                .isEmpty();
    }

    private static NodeAnswer node(String name, String... members) {
        return new NodeAnswer.Described(
                new NodeDescription(
                        name,
                        "1",
                        new NodeDescription.Levels(2, 1),
                        1,
                        true,
                        false,
                        List.of(new Group(
                                "meta",
                                members.length > 0 ? Role.LEADER : Role.FOLLOWER,
                                1,
                                Optional.empty(),
                                1,
                                1,
                                true,
                                Stream.of(members)
                                        .map(each -> new Member(each, true, MemberStatus.STAYS, 0, 0))
                                        .toList())),
                        List.of(),
                        List.of(),
                        List.of()),
                Instant.EPOCH);
    }
}
