package io.craton.hsm.ops.keyring;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.FormerKeys;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the messages that explain why a former cluster key cannot be removed yet. */
class FormerKeyRemovalTest {
    private static final FormerKeys NOTHING = new FormerKeys(0, 0, 0);
    private static final List<String> MEMBERS = List.of("n1", "n2");

    private static NodeAnswer node(String name, Optional<FormerKeys> inMeta, Optional<FormerKeys> inG1) {
        NodeDescription description = new NodeDescription(
                name,
                "test",
                new NodeDescription.Levels(2, 2),
                1,
                true,
                false,
                List.of(group("meta", inMeta), group("g1", inG1)),
                List.of(),
                List.of(),
                List.of());
        return new NodeAnswer.Described(description, Instant.EPOCH);
    }

    private static Group group(String name, Optional<FormerKeys> left) {
        return new Group(name, Role.FOLLOWER, 1, Optional.of("n1"), 9, 9, true, List.of(), left);
    }

    @Test
    void isEmptyWhenNoGroupOnAnyNodeHasDataLeft() {
        NodeAnswer first = node("n1", Optional.of(NOTHING), Optional.of(NOTHING));
        NodeAnswer second = node("n2", Optional.of(NOTHING), Optional.of(NOTHING));
        assertThat(FormerKeyRemoval.remaining(MEMBERS, List.of(first, second))).isEmpty();
    }

    @Test
    void isToldInNumbers() {
        NodeAnswer first = node("n1", Optional.of(NOTHING), Optional.of(new FormerKeys(3, 2, 40)));
        NodeAnswer second = node("n2", Optional.of(new FormerKeys(0, 0, 7)), Optional.of(new FormerKeys(0, 1, 0)));
        assertThat(FormerKeyRemoval.remaining(MEMBERS, List.of(first, second)))
                .containsExactly(
                        "n1 has 3 records and 2 snapshots and 40 log entries in g1",
                        "n2 has 7 log entries in meta, 1 snapshot in g1");
    }

    @Test
    void mayRemainOnAnUnreachableOrUnscannedNode() {
        NodeAnswer first = node("n1", Optional.of(NOTHING), Optional.empty());
        assertThat(FormerKeyRemoval.remaining(MEMBERS, List.of(first)))
                .containsExactly("n1 has not scanned all groups yet", "n2 does not answer");
        NodeAnswer silent = new NodeAnswer.Silent("n2", Optional.of(Instant.EPOCH));
        assertThat(FormerKeyRemoval.remaining(List.of("n2"), List.of(silent))).containsExactly("n2 does not answer");
    }
}
