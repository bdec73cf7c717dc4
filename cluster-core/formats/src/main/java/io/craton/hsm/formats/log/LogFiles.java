package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Exported audit files, classified by their first line.
 *
 * @param nodes the segments of each node's log, ordered by their first record
 * @param trees copies of the cluster's tree
 * @param others files that are not a log, a tree or a checkpoint
 */
record LogFiles(SortedMap<String, List<Part>> nodes, List<Path> trees, List<Path> others) {
    /** @param begin the chain link of the first record */
    record Part(Path file, ChainLink begin) {}

    /** @param paths plain or compressed files in any order, or directories that contain them */
    static LogFiles of(List<Path> paths) throws IOException {
        SortedMap<String, List<Part>> nodes = new TreeMap<>();
        List<Path> trees = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        for (Path file : AuditFiles.in(paths)) {
            Optional<byte[]> line = firstLine(file);
            Optional<ChainLink> link = line.flatMap(LogFiles::link);
            if (link.isPresent()) {
                nodes.computeIfAbsent(link.get().node(), _ -> new ArrayList<>()).add(new Part(file, link.get()));
            } else if (line.filter(LogFiles::isTree).isPresent()) {
                trees.add(file);
            } else if (Files.size(file) > 0 && !isCheckpoint(file)) {
                others.add(file);
            }
        }
        nodes.values()
                .forEach(parts ->
                        parts.sort(Comparator.comparingLong(part -> part.begin().sequence())));
        return new LogFiles(nodes, trees, others);
    }

    private static Optional<byte[]> firstLine(Path file) throws IOException {
        try (Lines lines = Lines.of(file)) {
            return lines.next();
        }
    }

    private static Optional<ChainLink> link(byte[] line) {
        try {
            return Optional.of(ChainLink.of(line));
        } catch (CorruptRecordException e) {
            return Optional.empty();
        }
    }

    private static boolean isTree(byte[] line) {
        try {
            return TreeLine.parse(line) instanceof TreeLine.Begin;
        } catch (CorruptRecordException e) {
            return false;
        }
    }

    /** Detects the latest checkpoint file, which can be ignored because the tree files contain it too. */
    private static boolean isCheckpoint(Path file) throws IOException {
        return Files.size(file) <= Lines.MAX_BYTES
                && Checkpoint.parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                        .isPresent();
    }
}
