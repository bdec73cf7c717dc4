package io.craton.hsm.audit;

import io.craton.hsm.core.audit.AuditTree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The problems of the nodes' audit logs, according to the cluster's tree.
 *
 * @param broken the reason, for each node whose log is broken
 * @param silent the nodes that have anchored nothing for {@link AuditTreeUpdater#SILENCE}
 */
public record TreeStatus(SortedMap<String, String> broken, List<String> silent) {
    public static TreeStatus of(AuditTree tree, Instant now) {
        SortedMap<String, String> broken = new TreeMap<>();
        tree.logs().forEach((node, log) -> {
            if (!log.broken().isEmpty()) {
                broken.put(node, log.broken());
            }
        });
        return new TreeStatus(
                broken,
                tree.logs().entrySet().stream()
                        .filter(log -> log.getValue().broken().isEmpty())
                        .filter(log -> !log.getValue()
                                .time()
                                .plus(AuditTreeUpdater.SILENCE)
                                .isAfter(now))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** The problems as messages for operators. */
    List<AuditProblem> problems() {
        return Stream.concat(
                        broken.entrySet().stream()
                                .map(it -> new AuditProblem(
                                        AuditProblem.Kind.FAULT,
                                        it.getKey(),
                                        "The audit log was modified or rolled back: the node " + it.getValue()
                                                + ". Save its audit directory as evidence, and investigate.")),
                        silent.stream()
                                .map(it -> new AuditProblem(
                                        AuditProblem.Kind.SILENT,
                                        it,
                                        "The node has not anchored its audit log for "
                                                + AuditTreeUpdater.SILENCE.toMinutes()
                                                + " minutes. Check whether it is running.")))
                .toList();
    }
}
