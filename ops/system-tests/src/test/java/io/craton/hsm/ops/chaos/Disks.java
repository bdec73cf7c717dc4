package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Damages the data directories of stopped or paused nodes. Every kind of file is damaged once before any is damaged again. */
final class Disks {
    private static final String AUDIT = "audit";

    private final IntFunction<Path> data;
    private final Map<String, Integer> flipped = new TreeMap<>();
    private final Map<String, Integer> truncated = new TreeMap<>();
    private boolean auditRecordsLost;

    /** @param data the data directory of a node */
    Disks(IntFunction<Path> data) {
        this.data = data;
    }

    /** An audit log exists only on its own node. */
    boolean auditRecordsLost() {
        return auditRecordsLost;
    }

    /** Deletes the data of a stopped node, so that it starts empty. */
    void wipe(int node) {
        auditRecordsLost = true;
        Shell.run("rm", "-rf", data.apply(node).toString());
    }

    void copy(int node) {
        Shell.run("cp", "-a", data.apply(node).toString(), copyOf(node));
    }

    void restoreCopy(int node) {
        wipe(node);
        Shell.run("mv", copyOf(node), data.apply(node).toString());
    }

    private String copyOf(int node) {
        return data.apply(node) + ".copy";
    }

    void flipBit(int node, Random random) {
        damage(node, flipped, random, (file, position) -> {
            file.seek(position);
            int value = file.read();
            file.seek(position);
            file.write(value ^ (1 << random.nextInt(Byte.SIZE)));
        });
    }

    void truncate(int node, Random random) {
        damage(node, truncated, random, RandomAccessFile::setLength);
    }

    private interface Damage {
        void apply(RandomAccessFile file, long position) throws IOException;
    }

    private void damage(int node, Map<String, Integer> counts, Random random, Damage damage) {
        try {
            List<Map.Entry<String, List<Path>>> kinds =
                    new ArrayList<>(filesByKind(data.apply(node)).entrySet());
            Collections.shuffle(kinds, random);
            Map.Entry<String, List<Path>> kind =
                    Collections.min(kinds, Comparator.comparing(each -> counts.getOrDefault(each.getKey(), 0)));
            Path path = kind.getValue().get(random.nextInt(kind.getValue().size()));
            counts.merge(kind.getKey(), 1, Integer::sum);
            auditRecordsLost |= kind.getKey().startsWith(AUDIT);
            long position = random.nextLong(usedBytes(path));
            System.out.printf("  n%d: %s, at byte %d%n", node, data.apply(node).relativize(path), position);
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                damage.apply(file, position);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without the zeros that are allocated in advance, where damage would rarely matter. At least 1. */
    private static int usedBytes(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return Math.max(used, 1);
    }

    /** A kind is a path without its numbers and identifiers. */
    private static Map<String, List<Path>> filesByKind(Path directory) throws IOException {
        Map<String, List<Path>> kinds = new TreeMap<>();
        try (Stream<Path> files =
                Files.find(directory, Integer.MAX_VALUE, (_, it) -> it.isRegularFile() && it.size() > 0)) {
            files.sorted().forEach(file -> {
                String kind = directory.relativize(file).toString().replaceAll("[-0-9a-f]{16,}|[0-9]+", "N");
                kinds.computeIfAbsent(kind, _ -> new ArrayList<>()).add(file);
            });
        }
        return kinds;
    }

    @Override
    public String toString() {
        return "bits flipped in " + flipped + "; truncated " + truncated;
    }
}
