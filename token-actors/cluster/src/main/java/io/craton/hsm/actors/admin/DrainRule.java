package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node may be drained. A drained node is about to be stopped, so every group needs a majority without
 * it.
 */
final class DrainRule {
    private DrainRule() {}

    /**
     * @param answers the state of every node
     * @return the reason for a refusal, including the quorum numbers, as one sentence without a full stop
     */
    static Optional<String> refusal(String node, List<NodeAnswer> answers) {
        Map<String, String> unfit = unfit(node, answers);
        return voters(answers).stream()
                .flatMap(voters -> refusal(node, voters, unfit).stream())
                .findFirst();
    }

    private static Optional<String> refusal(String node, Set<String> voters, Map<String, String> unfit) {
        List<String> others =
                voters.stream().filter(name -> !name.equals(node)).sorted().toList();
        List<String> missing = others.stream()
                .filter(unfit::containsKey)
                .map(name -> name + " " + unfit.get(name))
                .toList();
        int left = others.size() - missing.size();
        int needed = voters.size() / 2 + 1;
        if (left >= needed) {
            return Optional.empty();
        }
        return Optional.of("draining %s leaves %d of %d %s, but %d %s needed%s"
                .formatted(
                        node,
                        left,
                        voters.size(),
                        voters.size() == 1 ? "voter" : "voters",
                        needed,
                        needed == 1 ? "is" : "are",
                        missing.isEmpty() ? "" : ": " + String.join(", ", missing)));
    }

    /** The other nodes that cannot lead, each with the reason. */
    private static Map<String, String> unfit(String node, List<NodeAnswer> answers) {
        Map<String, String> unfit = new TreeMap<>();
        for (NodeAnswer answer : answers) {
            switch (answer) {
                case NodeAnswer.Silent(String name, Optional<Instant> _) -> unfit.put(name, "does not answer");
                case NodeAnswer.Described(NodeDescription it, Instant _) -> {
                    if (it.draining()) {
                        unfit.put(it.node(), "is draining");
                    } else if (it.recovering()) {
                        unfit.put(it.node(), "is recovering");
                    }
                }
            }
        }
        unfit.remove(node);
        return unfit;
    }

    /**
     * The voters of each group, as reported by its leader in the highest term, or all nodes if no leader has reported.
     */
    private static Collection<Set<String>> voters(List<NodeAnswer> answers) {
        Map<String, Group> told = new HashMap<>();
        answers.stream()
                .flatMap(answer -> answer instanceof NodeAnswer.Described(NodeDescription it, Instant _)
                        ? it.groups().stream()
                        : Stream.empty())
                .filter(group -> !group.members().isEmpty())
                .sorted(Comparator.comparingLong(Group::term))
                .forEach(group -> told.put(group.name(), group));
        if (told.isEmpty()) {
            return List.of(answers.stream().map(NodeAnswer::node).collect(Collectors.toCollection(TreeSet::new)));
        }
        return told.values().stream()
                .map(group -> group.members().stream()
                        .filter(Member::voter)
                        .map(Member::name)
                        .collect(Collectors.toUnmodifiableSet()))
                .toList();
    }
}
