package io.craton.hsm.raft.membership;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides whether a group keeps its quorum after a membership change. */
public final class MembershipRules {
    private MembershipRules() {}

    /** The decision. Its texts are shown to operators. */
    public sealed interface Verdict {
        /** The change is allowed, possibly with a remark for the operator. */
        record Go(Optional<String> remark) implements Verdict {}

        /** The change is allowed only if the operator forces it. */
        record NeedsForce(String reason) implements Verdict {}

        /** The change is not allowed, even with force. */
        record Refused(String reason) implements Verdict {}
    }

    /**
     * @param voters names of the current voters
     * @param answering names of the members that answered the leader in the last two seconds, including the leader
     */
    public static Verdict judge(Set<String> voters, Set<String> answering, MembershipChange change) {
        return switch (change) {
            case MembershipChange.AddLearner _ -> go();
            case MembershipChange.Promote promote -> promotion(voters, answering, promote.name());
            case MembershipChange.Remove remove -> removal(voters, answering, remove.name());
        };
    }

    private static Verdict promotion(Set<String> voters, Set<String> answering, String name) {
        if (voters.contains(name)) {
            return go();
        }
        if (!answering.contains(name)) {
            return new Verdict.Refused("promoting " + name + " is not possible: the node does not answer");
        }
        After after = new After("promoting " + name + " makes", with(voters, name), answering);
        if (after.stuck()) {
            return after.refused();
        }
        if (after.voters().size() % 2 == 0) {
            return new Verdict.Go(
                    Optional.of("%s %d voters, of which %d must be up; fault tolerance is the same as with %d"
                            .formatted(after.what(), after.voters().size(), after.needed(), voters.size())));
        }
        return go();
    }

    private static Verdict removal(Set<String> voters, Set<String> answering, String name) {
        if (!voters.contains(name)) {
            return go();
        }
        After after = new After("removing " + name + " leaves", without(voters, name), answering);
        if (after.voters().isEmpty()) {
            return new Verdict.Refused(after.what() + " no voter");
        }
        if (after.stuck()) {
            return after.refused();
        }
        int up = after.up().size();
        if (up == after.needed()) {
            return new Verdict.NeedsForce(after.allOf(up));
        }
        return go();
    }

    private static Verdict go() {
        return new Verdict.Go(Optional.empty());
    }

    private static Set<String> with(Set<String> voters, String name) {
        Set<String> more = new TreeSet<>(voters);
        more.add(name);
        return more;
    }

    private static Set<String> without(Set<String> voters, String name) {
        Set<String> fewer = new TreeSet<>(voters);
        fewer.remove(name);
        return fewer;
    }

    /** The voters after the change. */
    private record After(String what, SortedSet<String> voters, SortedSet<String> up) {
        After(String what, Set<String> voters, Set<String> answering) {
            this(
                    what,
                    new TreeSet<>(voters),
                    voters.stream().filter(answering::contains).collect(Collectors.toCollection(TreeSet::new)));
        }

        int needed() {
            return voters.size() / 2 + 1;
        }

        boolean stuck() {
            return up.size() < needed();
        }

        Verdict refused() {
            List<String> silent =
                    voters.stream().filter(voter -> !up.contains(voter)).toList();
            return new Verdict.Refused("%s %d %s without a majority: %d must be up, and there is no answer from %s"
                    .formatted(
                            what,
                            voters.size(),
                            voters.size() == 1 ? "voter" : "voters",
                            needed(),
                            String.join(", ", silent)));
        }

        /** The message for a quorum that tolerates no further failure. */
        String allOf(int count) {
            if (voters.size() == 1) {
                return what + " 1 voter; it must be up";
            }
            if (voters.size() == count) {
                return what + " " + count + " voters; " + (count == 2 ? "both" : "all " + count) + " must be up";
            }
            return "%s %d voters, of which %s answer; all %d of them must stay up"
                    .formatted(what, voters.size(), String.join(", ", up), count);
        }
    }
}
