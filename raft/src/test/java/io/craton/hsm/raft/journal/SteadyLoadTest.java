package io.craton.hsm.raft.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.journal.Plugins.Replayed;
import io.craton.hsm.raft.journal.Plugins.Word;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disk usage stays bounded while actors write, take snapshots and delete superseded records. Writes 40 000 events, or a
 * million with {@code -Dcraton.long=true}.
 */
@Tag("full")
class SteadyLoadTest {
    private static final Logger LOG = LoggerFactory.getLogger(SteadyLoadTest.class);

    private static final boolean IS_LONG = Boolean.getBoolean("craton.long");

    private static final int EVENTS = IS_LONG ? 1_000_000 : 40_000;
    private static final GroupId G1 = new GroupId(1);
    private static final int ACTORS = 40;

    /** Events per write. */
    private static final int TOGETHER = 10;

    private static final int SNAPSHOT_EVERY = 500;

    /** The short run needs larger events, or the replica would take no snapshot. */
    private static final String TEXT = "x".repeat(IS_LONG ? 400 : 900);

    /**
     * Covers the log up to the next snapshot and the entries retained before it, the write-ahead files and tables of
     * the database, and two checkpoints, whose hard links are counted again.
     */
    private static final long LIMIT = 200L << 20;

    @TempDir
    private Path directory;

    @Test
    void keepsTheDiskBounded() throws IOException {
        ActorSystem system = Plugins.embedded(directory);
        long peak = 0;
        long began = System.nanoTime();
        int rounds = Math.max(1, EVENTS / (ACTORS * SNAPSHOT_EVERY));
        try (ExecutorService actors = Executors.newFixedThreadPool(ACTORS)) {
            for (int round = 0; round < rounds; round++) {
                long from = (long) round * SNAPSHOT_EVERY + 1;
                List<CompletableFuture<Void>> all = IntStream.range(0, ACTORS)
                        .mapToObj(i -> CompletableFuture.runAsync(
                                        () -> write(new Plugins(system), "actor-" + i, from), actors)
                                .orTimeout(120, TimeUnit.SECONDS))
                        .toList();
                all.forEach(CompletableFuture::join);
                long used = size(directory);
                peak = Math.max(peak, used);
                if (round % 5 == 0 || round == rounds - 1) {
                    LOG.info(
                            "{} events, {} MB on disk, {} s",
                            (round + 1L) * ACTORS * SNAPSHOT_EVERY,
                            used >> 20,
                            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));
                }
                assertThat(used).as("bytes after round %d", round).isLessThan(LIMIT);
            }
        }
        LOG.info("peak {} MB", peak >> 20);
        assertEverythingIsThere(new Plugins(system), (long) rounds * SNAPSHOT_EVERY);
        // The last snapshot may still be under way.
        await().atMost(1, TimeUnit.MINUTES).until(this::checkpoints, count -> count == 1 || count == 2);
        Plugins.end(system);
    }

    private static void write(Plugins plugins, String id, long from) {
        for (long first = from; first < from + SNAPSHOT_EVERY; first += TOGETHER) {
            List<PersistentRepr> events = new ArrayList<>();
            for (long n = first; n < first + TOGETHER; n++) {
                events.add(Plugins.event(id, n, "writer", new Word(TEXT + n)));
            }
            AtomicWrite write = Plugins.atomic(events.toArray(PersistentRepr[]::new));
            assertThat(plugins.write(write).each()).hasSize(TOGETHER);
        }
        long last = from + SNAPSHOT_EVERY - 1;
        plugins.save(Plugins.at(id, last), new Word("state " + last));
        plugins.delete(id, last);
        plugins.delete(id, SnapshotSelectionCriteria.create(last - 1, Long.MAX_VALUE));
    }

    private static void assertEverythingIsThere(Plugins plugins, long last) {
        for (int i = 0; i < ACTORS; i++) {
            String id = "actor-" + i;
            assertThat(plugins.replay(id)).isEqualTo(new Replayed(List.of(), last));
            assertThat(plugins.load(id, SnapshotSelectionCriteria.latest()))
                    .hasValueSatisfying(s -> assertThat(s.snapshot()).isEqualTo(new Word("state " + last)));
        }
    }

    private long checkpoints() throws IOException {
        try (Stream<Path> files =
                Files.walk(directory.resolve("log").resolve(G1.uuid("embedded").toString()), 2)) {
            return files.filter(p -> p.getFileName().toString().startsWith("checkpoint."))
                    .count();
        }
    }

    /** Tolerates files that are deleted during the walk. */
    private static long size(Path directory) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
                if (why instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw why;
            }
        });
        return bytes.get();
    }
}
