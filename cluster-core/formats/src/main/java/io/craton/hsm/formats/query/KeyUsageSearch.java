package io.craton.hsm.formats.query;

import io.craton.hsm.formats.log.ForwardLogReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who used a key, in steps of a few seconds. It reads each log twice. The first pass finds the handles of the
 * keys that had the label. The second counts the records of these handles, so it also finds uses under another label,
 * and refused attempts whose records have no label. Not thread-safe.
 */
public final class KeyUsageSearch {
    /** The most combinations of user and operation in a report, and the most approved uses. */
    static final int MAX_COUNTS = 5_000;

    /**
     * The result so far.
     *
     * @param percent 100 only at the end
     * @param uses sorted by name and operation
     * @param approved oldest first
     * @param truncated whether keys or users were left out because there are too many
     * @param lastUses for each node, the number of the last record that was counted
     */
    public record Report(
            KeyQuery query,
            int percent,
            List<KeyHistory> keys,
            List<UseCount> uses,
            List<UseOnApproval> approved,
            List<LogCoverage> nodes,
            boolean truncated,
            Map<String, Long> lastUses) {
        public boolean isFinished() {
            return percent == 100;
        }
    }

    /** The progress in one node's log. */
    private static final class Node {
        private final String name;
        private long next = ForwardLogReader.START;
        private long read;
        private long remaining = 1;
        private long lastUse;
        private @Nullable String failure;
        private LogQuestion.Extent extent = new LogQuestion.Extent(1, null, true);

        /** Whether key uses were recorded in the whole period; null until a start of the node shows it. */
        private @Nullable Boolean keyUses;

        Node(String name) {
            this.name = name;
        }

        boolean hasMore() {
            return failure == null && remaining > 0;
        }

        void reached(ForwardLogReader.Position position) {
            next = position.next();
            read += position.read();
            remaining = position.remaining();
        }
    }

    private final NodeLogs logs;
    private final KeyQuery query;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<KeyHistory.Handle, KeyHistory> keys = new LinkedHashMap<>();
    private final Map<UseCount.Use, UseCount> counts = new HashMap<>();
    private final List<UseOnApproval> approved = new ArrayList<>();
    private boolean counting;
    private boolean truncated;

    public KeyUsageSearch(NodeLogs logs, KeyQuery query) {
        this.logs = logs;
        this.query = query;
        logs.nodes().forEach(node -> nodes.put(node, new Node(node)));
    }

    /** Lets every node read the next part of its log. Blocks. */
    public Report step() {
        if (counting) {
            List<KeyHistory.Handle> handles = List.copyOf(keys.keySet());
            ask(node -> new LogQuestion.Uses(query, handles, node.next), this::counted);
        } else {
            ask(node -> new LogQuestion.Keys(query, node.next), this::found);
            if (nodes.values().stream().noneMatch(Node::hasMore)) {
                counting = true;
                nodes.values().forEach(node -> {
                    node.read = 0;
                    node.reached(new ForwardLogReader.Position(ForwardLogReader.START, 0, 1));
                });
            }
        }
        return report();
    }

    private <A> void ask(Function<Node, LogQuestion<A>> question, BiConsumer<Node, A> answered) {
        List<String> asked =
                nodes.values().stream().filter(Node::hasMore).map(it -> it.name).toList();
        logs.askEach(asked, name -> question.apply(node(name))).forEach((name, reply) -> {
            switch (reply) {
                case NodeLogs.Reply.Answered<A>(A answer) -> answered.accept(node(name), answer);
                case NodeLogs.Reply.Failed<A>(String reason) -> node(name).failure = reason;
            }
        });
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private void found(Node node, LogQuestion.FoundKeys found) {
        node.reached(found.position());
        node.extent = found.extent();
        found.keys().forEach(this::add);
        for (LogQuestion.Start start : found.starts()) {
            boolean soFar = node.keyUses == null ? start.keyUsesBefore() : node.keyUses;
            node.keyUses = soFar && (start.keyUses() || !query.covers(start.time()));
        }
    }

    private void counted(Node node, LogQuestion.FoundUses found) {
        node.reached(found.position());
        node.lastUse = Math.max(node.lastUse, found.lastUse());
        found.keys().forEach(this::add);
        truncated |= approved.size() + found.approved().size() > MAX_COUNTS;
        found.approved().stream().limit(MAX_COUNTS - approved.size()).forEach(approved::add);
        for (UseCount count : found.uses()) {
            if (counts.size() < MAX_COUNTS || counts.containsKey(count.use())) {
                counts.merge(count.use(), count, UseCount::plus);
            } else {
                truncated = true;
            }
        }
    }

    private void add(KeyHistory key) {
        if (keys.size() < KeyHistory.MAX_KEYS || keys.containsKey(key.key())) {
            keys.merge(key.key(), key, KeyHistory::plus);
        } else {
            truncated = true;
        }
    }

    private Report report() {
        Map<String, Long> lastUses = new HashMap<>();
        nodes.forEach((name, node) -> lastUses.put(name, node.lastUse));
        return new Report(
                query,
                percent(),
                List.copyOf(keys.values()),
                counts.values().stream()
                        .sorted(Comparator.comparing((UseCount it) -> it.use().name())
                                .thenComparing(it -> it.use().operation()))
                        .toList(),
                approved.stream()
                        .sorted(Comparator.comparing(UseOnApproval::time))
                        .toList(),
                nodes.values().stream().map(this::coverage).toList(),
                truncated,
                lastUses);
    }

    private LogCoverage coverage(Node node) {
        boolean keyUses = Optional.ofNullable(node.keyUses).orElseGet(node.extent::keyUses);
        return node.failure == null
                ? LogCoverage.of(node.name, node.extent, query.since(), keyUses)
                : LogCoverage.failed(node.name, node.failure);
    }

    private int percent() {
        if (counting && nodes.values().stream().noneMatch(Node::hasMore)) {
            return 100;
        }
        long read = sum(node -> node.read);
        long ofPass = 50 * read / Math.max(1, read + sum(node -> node.remaining));
        return (int) Math.min(99, (counting ? 50 : 0) + ofPass);
    }

    private long sum(ToLongFunction<Node> number) {
        return nodes.values().stream()
                .filter(node -> node.failure == null)
                .mapToLong(number)
                .sum();
    }
}
