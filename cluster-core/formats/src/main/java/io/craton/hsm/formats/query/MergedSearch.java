package io.craton.hsm.formats.query;

import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.record.AuditRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Merges the logs of several nodes by time, newest first. The position has a sequence number for each node, so records
 * that are written during the paging neither shift nor repeat a page. A node that fails once is left out of all later
 * pages, where its records would be out of order.
 */
public final class MergedSearch {
    /** The position of a node that did not answer. */
    private static final long FAILED = 0;

    private static final int MAX_NODES = 32;

    /** Where the search continues in each node's log: before this record. */
    public record Position(SortedMap<String, Long> before) {
        public static Position start(List<String> nodes) {
            SortedMap<String, Long> before = new TreeMap<>();
            nodes.forEach(node -> before.put(node, Long.MAX_VALUE));
            return new Position(before);
        }

        /** @throws IllegalArgumentException if the text is not from {@link #text} */
        public static Position parse(String text) {
            SortedMap<String, Long> before = new TreeMap<>();
            for (String entry : text.split(",", MAX_NODES)) {
                if (!entry.matches("[a-z0-9-]{1,32}:\\d{1,19}")) {
                    throw new IllegalArgumentException("invalid position");
                }
                int colon = entry.indexOf(':');
                before.put(entry.substring(0, colon), Long.valueOf(entry.substring(colon + 1)));
            }
            return new Position(before);
        }

        public String text() {
            return before.entrySet().stream()
                    .map(it -> it.getKey() + ":" + it.getValue())
                    .collect(Collectors.joining(","));
        }
    }

    /**
     * @param records may be fewer than the limit, even none, although there is a next page
     * @param next empty on the last page
     */
    public record Page(List<AuditRecord> records, List<LogCoverage> nodes, Optional<Position> next) {}

    /** The records of one node that are not on the page yet. */
    private record Source(String node, Deque<AuditRecord> records, LogQuestion.Found found) {
        static Source of(String node, LogQuestion.Found found) {
            Deque<AuditRecord> records = new ArrayDeque<>();
            found.lines()
                    .forEach(line -> AuditRecord.parse(line.getBytes(StandardCharsets.UTF_8))
                            .ifPresent(records::add));
            return new Source(node, records, found);
        }

        long before() {
            return records.isEmpty() ? found.next() : records.getFirst().sequence() + 1;
        }

        boolean hasMore() {
            return before() > AuditFiles.Page.NO_MORE;
        }

        /** No remaining record of this node is newer. */
        Instant newest() {
            return records.isEmpty() ? found.reached() : records.getFirst().time();
        }
    }

    private MergedSearch() {}

    /** Blocks until every node has answered or timed out. */
    public static Page page(NodeLogs logs, Search search, Position position, int limit) {
        SortedMap<String, Long> before = new TreeMap<>(position.before());
        List<String> asked = before.keySet().stream()
                .filter(node -> before.getOrDefault(node, FAILED) != FAILED)
                .toList();
        SortedMap<String, LogCoverage> coverage = new TreeMap<>();
        before.keySet().forEach(node -> coverage.put(node, LogCoverage.failed(node, "did not answer")));
        List<Source> sources = new ArrayList<>();
        logs.askEach(asked, node -> new LogQuestion.Records(search, before.getOrDefault(node, FAILED), limit))
                .forEach((node, reply) -> {
                    switch (reply) {
                        case NodeLogs.Reply.Answered<LogQuestion.Found>(LogQuestion.Found found) -> {
                            sources.add(Source.of(node, found));
                            LogQuestion.Extent extent = found.extent();
                            coverage.put(node, LogCoverage.of(node, extent, search.since(), extent.keyUses()));
                        }
                        case NodeLogs.Reply.Failed<LogQuestion.Found>(String reason) -> {
                            before.put(node, FAILED);
                            coverage.put(node, LogCoverage.failed(node, reason));
                        }
                    }
                });
        List<AuditRecord> records = merge(sources, limit);
        sources.forEach(source -> before.put(source.node(), source.before()));
        return new Page(
                records,
                List.copyOf(coverage.values()),
                sources.stream().anyMatch(Source::hasMore) ? Optional.of(new Position(before)) : Optional.empty());
    }

    /** Stops at the time up to which some node has searched, because its next match may be the next record. */
    private static List<AuditRecord> merge(List<Source> sources, int limit) {
        List<AuditRecord> merged = new ArrayList<>();
        while (merged.size() < limit) {
            Optional<AuditRecord> next = sources.stream()
                    .filter(Source::hasMore)
                    .max(Comparator.comparing(Source::newest).thenComparing(Source::node))
                    .map(source -> source.records().pollFirst());
            if (next.isEmpty()) {
                break;
            }
            merged.add(next.get());
        }
        return merged;
    }
}
