package io.craton.hsm.formats.log;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.CompactRange;
import io.craton.hsm.core.audit.Finding;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Verifies copies of the cluster's tree: each is append-only, all agree, they match the signed checkpoints, and each
 * anchor is signed by its node. Keeps the checkpoints of one file in memory at a time. Not thread-safe.
 */
final class TreeCheck {
    /** Used in place of a node name in findings about the tree. */
    static final String TREE = "tree";

    /**
     * @param before the tree without the anchors of this file
     * @param lines its valid lines when it was first read; a running node appends more
     */
    private record Copy(Path file, CompactRange before, long end, long lines) {
        long begin() {
            return before.size();
        }
    }

    private final List<NoteKey> keys;
    private final Consumer<Finding> findings;
    private final List<Copy> copies = new ArrayList<>();

    /** The root hash at each size where a file starts or ends, for comparison with other files. */
    private final Map<Long, Octets> borders = new HashMap<>();

    private Optional<Checkpoint.Signed> latest = Optional.empty();

    /** The size of the largest checkpoint that a majority has signed. */
    private long confirmed;

    /** @param keys the nodes' public keys; if empty, signatures are not checked */
    TreeCheck(List<NoteKey> keys, Consumer<Finding> findings) {
        this.keys = keys;
        this.findings = findings;
    }

    /** Checks all copies. */
    void check(List<Path> files) throws IOException {
        for (Path file : files) {
            noteBorders(file);
        }
        for (Copy copy : copies) {
            follow(copy, heads(copy));
        }
        // A cluster that starts or grows has checkpoints of few nodes. A later one of a majority covers their anchors.
        latest.filter(head -> !keys.isEmpty() && head.checkpoint().size() > confirmed)
                .ifPresent(head -> report(
                        confirmed,
                        head.checkpoint().size() - 1,
                        "signed by only " + head.signers(keys).size() + " of " + keys.size() + " keys"));
        copies.sort(Comparator.comparingLong(Copy::begin).thenComparing(Copy::end, Comparator.reverseOrder()));
        long size = omitted().size();
        for (Copy copy : copies) {
            if (copy.begin() > size) {
                report(size, copy.begin() - 1, "anchors missing");
            }
            size = Math.max(size, copy.end());
        }
        latest.map(head -> head.checkpoint().size())
                .filter(signed -> signed > sizeOfAll())
                .ifPresent(signed -> report(
                        sizeOfAll(), signed - 1, "anchors missing at the end, although a checkpoint covers them"));
    }

    /** The part of the tree before the oldest file, whose anchors retention may have deleted. */
    CompactRange omitted() {
        return copies.isEmpty() ? CompactRange.EMPTY : copies.getFirst().before();
    }

    private long sizeOfAll() {
        return copies.stream().mapToLong(Copy::end).max().orElse(0);
    }

    /** Notes what the other files must agree with, before any of them is followed. */
    private void noteBorders(Path file) throws IOException {
        CompactRange range = CompactRange.EMPTY;
        CompactRange before = range;
        long count = 0;
        try (Lines lines = Lines.of(file)) {
            for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                TreeLine next = TreeLine.parse(line.get());
                range = next.after(range);
                count++;
                if (next instanceof TreeLine.Begin) {
                    before = range;
                    agree(before.size(), before.root());
                }
            }
        } catch (CorruptRecordException e) {
            report(range.size(), range.size(), file + ": " + e.getMessage());
        }
        agree(range.size(), range.root());
        Copy copy = new Copy(file, before, range.size(), count);
        for (Checkpoint.Signed head : heads(copy).values()) {
            if (head.checkpoint().size() < before.size() || head.checkpoint().size() > range.size()) {
                agree(head.checkpoint().size(), head.checkpoint().root());
            }
        }
        copies.add(copy);
    }

    private void agree(long size, Octets root) {
        Octets other = borders.putIfAbsent(size, root);
        if (other != null && !other.equals(root)) {
            report(0, Math.max(0, size - 1), "two copies differ");
        }
    }

    /** Collects a file's checkpoints in advance, because they appear after the anchors that they cover. */
    private static Map<Long, Checkpoint.Signed> heads(Copy copy) throws IOException {
        Map<Long, Checkpoint.Signed> heads = new HashMap<>();
        try (Lines lines = Lines.of(copy.file())) {
            for (long i = 0; i < copy.lines(); i++) {
                byte[] line = again(lines, copy);
                if (!Anchor.isAnchor(line) && TreeLine.parse(line) instanceof TreeLine.Head(Checkpoint.Signed head)) {
                    heads.put(head.checkpoint().size(), head);
                }
            }
        } catch (CorruptRecordException e) {
            throw new IOException(changed(copy), e);
        }
        return heads;
    }

    private void follow(Copy copy, Map<Long, Checkpoint.Signed> heads) throws IOException {
        CompactRange range = CompactRange.EMPTY;
        try (Lines lines = Lines.of(copy.file())) {
            for (long i = 0; i < copy.lines(); i++) {
                TreeLine next = TreeLine.parse(again(lines, copy));
                if (next instanceof TreeLine.Leaf(Anchor.Signed anchor)) {
                    signed(anchor, range.size());
                }
                range = next.after(range);
                reached(range, heads);
            }
        } catch (CorruptRecordException e) {
            throw new IOException(changed(copy), e);
        }
        // The anchors of these checkpoints are in other files, which are compared with them as borders.
        heads.values().forEach(this::keep);
    }

    private static byte[] again(Lines lines, Copy copy) throws IOException {
        return lines.next().orElseThrow(() -> new IOException(changed(copy)));
    }

    private static String changed(Copy copy) {
        return copy.file() + " was changed while it was verified";
    }

    private void reached(CompactRange range, Map<Long, Checkpoint.Signed> heads) {
        if (borders.containsKey(range.size())) {
            agree(range.size(), range.root());
        }
        Checkpoint.Signed head = heads.remove(range.size());
        if (head == null) {
            return;
        }
        if (!head.checkpoint().root().equals(range.root())) {
            report(0, range.size() - 1, "the tree does not match the signed checkpoint of this size");
        }
        keep(head);
    }

    private void keep(Checkpoint.Signed head) {
        if (head.signers(keys).size() > keys.size() / 2) {
            confirmed = Math.max(confirmed, head.checkpoint().size());
        }
        Comparator<Checkpoint.Signed> strength = Comparator.<Checkpoint.Signed>comparingLong(
                        it -> it.checkpoint().size())
                .thenComparingInt(it -> it.signers(keys).size());
        if (latest.isEmpty() || strength.compare(latest.get(), head) < 0) {
            latest = Optional.of(head);
        }
    }

    private void signed(Anchor.Signed anchor, long index) {
        String node = anchor.anchor().node();
        List<NoteKey> own =
                keys.stream().filter(key -> key.name().endsWith("/" + node)).toList();
        if (!keys.isEmpty() && own.stream().noneMatch(anchor::isBy)) {
            report(
                    index,
                    index,
                    "an anchor of " + node + " is not signed by any of that node's keys"
                            + (own.isEmpty()
                                    ? "; you have given none, so save the keys again if the node is new"
                                    : ""));
        }
    }

    private void report(long first, long last, String message) {
        findings.accept(new Finding(TREE, first, last, message));
    }

    /** The signed checkpoint of the largest tree. */
    Optional<Checkpoint.Signed> latest() {
        return latest;
    }

    /** An anchor and its position in the tree. */
    record Leaf(long index, Anchor.Signed signed) {
        boolean isOf(String node) {
            return signed.anchor().node().equals(node);
        }
    }

    /** Iterates over the anchors of all nodes in order, without duplicates. The caller must close it. */
    Leaves leaves() {
        return new Leaves(copies.iterator());
    }

    /** Reads the copies one after the other. */
    static final class Leaves implements AutoCloseable {
        private final Iterator<Copy> rest;
        private Optional<Lines> lines = Optional.empty();
        private long at;
        private long end;
        private long next;

        private Leaves(Iterator<Copy> copies) {
            this.rest = copies;
        }

        Optional<Leaf> next() throws IOException {
            while (true) {
                if (lines.isEmpty()) {
                    if (!rest.hasNext()) {
                        return Optional.empty();
                    }
                    Copy copy = rest.next();
                    at = copy.begin();
                    end = copy.end();
                    lines = Optional.of(Lines.of(copy.file()));
                }
                // Ignore anchors appended after the check; their records may not be in these files.
                Optional<byte[]> line = at < end ? lines.get().next() : Optional.empty();
                if (line.isEmpty()) {
                    close();
                } else if (Anchor.isAnchor(line.get())) {
                    long index = at++;
                    if (index >= next) {
                        next = index + 1;
                        return Optional.of(new Leaf(index, Anchor.parse(line.get())));
                    }
                }
            }
        }

        @Override
        public void close() throws IOException {
            if (lines.isPresent()) {
                lines.get().close();
                lines = Optional.empty();
            }
        }
    }
}
