package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which rounds a node asks all nodes for their status: in every round while anything changes, and otherwise
 * in one of {@link #IDLE_ROUNDS}. A node learns of changes from its own status and from the notices of other nodes.
 * Thread-safe.
 */
final class PollingPace {
    static final int IDLE_ROUNDS = 4;

    /** The rounds after a change in which all nodes are asked, because a change often causes others. */
    static final int ACTIVE_ROUNDS = 5;

    /** An idle group writes a few entries too, so log positions count as changed only in steps of this size. */
    static final long INDEX_STEP = 256;

    /** A member that has not answered its leader for this long may have failed. */
    static final long AWAY_MILLIS = 1_000;

    /** Guarded by this, like the fields below. */
    private @Nullable NodeDescription outline;

    private int activeRounds;
    private int skippedRounds;

    /** Records this node's status, and returns whether the other nodes should be notified of a change. */
    synchronized boolean observe(NodeDescription own) {
        NodeDescription before = outline;
        outline = outline(own);
        boolean hasChanged = !outline.equals(before);
        if (hasChanged) {
            changed();
        }
        return hasChanged;
    }

    /** Call when a status has changed, or when changes could go unnoticed. */
    synchronized void changed() {
        activeRounds = ACTIVE_ROUNDS;
    }

    /** Begins a round, and returns whether the nodes are asked in it. */
    synchronized boolean nextRound() {
        boolean isDue = activeRounds > 0 || skippedRounds == IDLE_ROUNDS - 1;
        activeRounds = Math.max(0, activeRounds - 1);
        skippedRounds = isDue ? 0 : skippedRounds + 1;
        return isDue;
    }

    /** The status without the details that also change on an idle node. */
    private static NodeDescription outline(NodeDescription node) {
        return new NodeDescription(
                node.node(),
                node.version(),
                node.levels(),
                node.run(),
                0,
                node.serving(),
                node.draining(),
                node.groups().stream().map(PollingPace::outline).toList(),
                node.certificates(),
                node.backends(),
                node.counters(),
                node.operations(),
                node.gateway(),
                node.kmsUrl(),
                node.kmipAddress(),
                node.crypto(),
                node.devices());
    }

    private static Group outline(Group group) {
        List<Member> members =
                group.members().stream().map(PollingPace::outline).toList();
        return new Group(
                group.name(),
                group.role(),
                group.term(),
                group.leader(),
                group.committedIndex() / INDEX_STEP,
                group.appliedIndex() / INDEX_STEP,
                group.alive(),
                members,
                group.formerKeys());
    }

    private static Member outline(Member member) {
        boolean answers = member.lastContactMillis() >= 0 && member.lastContactMillis() <= AWAY_MILLIS;
        return new Member(
                member.name(), member.voter(), member.stay(), member.lagEntries() / INDEX_STEP, answers ? 0 : -1);
    }
}
