package io.craton.hsm.raft.replica;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.raft.StorageStatus;
import io.craton.hsm.raft.storage.DamagedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the files of all replicas again and again, to find damage before a failover needs them. Thread-safe. */
final class Scrubber implements AutoCloseable {
    /** A small part of what a slow disk delivers. */
    static final long BYTES_PER_SECOND = 16L << 20;

    /** Lets a node finish its start. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);

    /** The pause after a pass is at least this many times as long as the pass. */
    private static final int PAUSE_FACTOR = 20;

    /** A replica replaces its files while they are read. Only a finding that is the same in this many reads counts. */
    private static final int CONFIRMATIONS = 3;

    private static final Duration CONFIRMATION_PAUSE = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private final Collection<GroupReplica> replicas;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong passes = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private volatile @Nullable Instant lastPass;

    Scrubber(Collection<GroupReplica> replicas) {
        this.replicas = replicas;
    }

    void start() {
        Thread.ofPlatform().daemon().name("raft-scrub").start(this::run);
    }

    private void run() {
        try {
            pause(FIRST_PAUSE);
            while (true) {
                long begin = System.nanoTime();
                pass();
                pause(Duration.ofNanos(Math.max(SHORTEST_PAUSE.toNanos(), (System.nanoTime() - begin) * PAUSE_FACTOR)));
            }
        } catch (CancellationException e) {
            LOG.debug("the scrub has ended");
        }
    }

    /** Checks every replica once, and reports damage to it. Blocks. */
    void pass() {
        replicas.forEach(this::scrub);
        lastPass = TimeOfDay.CLOCK.instant();
        passes.incrementAndGet();
    }

    private void scrub(GroupReplica replica) {
        Optional<String> finding = read(replica);
        for (int i = 1; i < CONFIRMATIONS && finding.isPresent(); i++) {
            pause(CONFIRMATION_PAUSE);
            finding = read(replica).filter(finding.get()::equals);
        }
        finding.ifPresent(replica.health()::reportDamage);
    }

    private Optional<String> read(GroupReplica replica) {
        try {
            if (replica.isAlive() && replica.health().damage().isEmpty()) {
                replica.machine().verifyFiles(this::pace);
            }
        } catch (DamagedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (CancellationException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.info("the scrub skips the rest of {} in this pass: {}", replica.group(), e.toString());
        }
        return Optional.empty();
    }

    private void pace(long read) {
        bytes.addAndGet(read);
        pause(Duration.ofSeconds(read).dividedBy(BYTES_PER_SECOND));
    }

    /** @throws CancellationException if the scrub is closed */
    private void pause(Duration time) {
        try {
            if (closed.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CancellationException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    StorageStatus.Scrub status() {
        return new StorageStatus.Scrub(passes.get(), bytes.get(), Optional.ofNullable(lastPass));
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
