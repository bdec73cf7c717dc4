package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.replica.EntryWriter.Committed;
import io.craton.hsm.raft.replica.EntryWriter.Done;
import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.JournalResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The writer over a log that commits when the test says so. */
class EntryWriterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final byte[] OP = JournalCodec.encode(new JournalOp.Barrier(1));

    /** An entry that was submitted but is not committed yet. */
    private record InFlight(int operations, CompletableFuture<Committed> result) {
        void commit() {
            List<JournalResult> outcomes = Collections.nCopies(operations, JournalResult.done(0));
            result.complete(new Committed(1, ByteBuffer.wrap(JournalCodec.encodeReply(outcomes))));
        }
    }

    private final BlockingQueue<InFlight> log = new LinkedBlockingQueue<>();
    private final EntryWriter writer = new EntryWriter("test", this::append);

    private CompletableFuture<Committed> append(byte[] entry) {
        InFlight next = new InFlight(operations(entry), new CompletableFuture<>());
        log.add(next);
        return next.result();
    }

    private static int operations(byte[] entry) {
        try {
            return JournalCodec.decodeEntry(ByteBuffer.wrap(entry)).size();
        } catch (JournalCodec.MalformedException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void close() {
        writer.close();
    }

    @Test
    void putsWhatWaitsIntoOneEntry() throws InterruptedException {
        InFlight first = alone();
        List<CompletableFuture<Done>> waiting = write(5);
        assertThat(begun()).isNull();
        first.commit();
        InFlight together = next();
        assertThat(together.operations()).isEqualTo(5);
        together.commit();
        assertThat(waiting).allSatisfy(write -> assertThat(write).succeedsWithin(PATIENCE));
    }

    @Test
    void startsASecondEntryWhenAFullBatchIsWaiting() throws InterruptedException {
        alone();
        write(JournalCodec.MAX_OPS - 1);
        assertThat(begun()).isNull();
        write(1);
        assertThat(next().operations()).isEqualTo(JournalCodec.MAX_OPS);
        write(JournalCodec.MAX_OPS);
        assertThat(begun()).isNull();
    }

    @Test
    void waitsForThoseWhoWereAnsweredTogetherButNotForLong() throws InterruptedException {
        InFlight first = alone();
        write(5);
        first.commit();
        next().commit();
        write(2);
        assertThat(operationsUntil(2)).isEqualTo(2);
    }

    @Test
    void refusesMoreThanMayWait() throws InterruptedException {
        alone();
        write(JournalCodec.MAX_OPS);
        next();
        assertThat(write(EntryWriter.MAX_WAITING)).noneMatch(CompletableFuture::isDone);
        assertThat(write(1).getFirst().exceptionNow()).isInstanceOf(JournalException.Overloaded.class);
    }

    @Test
    void givesUpOnAnEntryAtItsDeadlineAndSendsTheNext() throws InterruptedException {
        try (EntryWriter impatient = new EntryWriter("test", this::append, Duration.ofMillis(50))) {
            CompletableFuture<Done> lost = impatient.write(OP);
            next();
            var _ = impatient.write(OP);
            assertThat(lost)
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withCauseInstanceOf(JournalException.Unavailable.class);
            assertThat(next().operations()).isEqualTo(1);
        }
    }

    @Test
    void failsWhatWaitsWhenItIsClosed() throws InterruptedException {
        alone();
        CompletableFuture<Done> waiting = write(1).getFirst();
        writer.close();
        assertThat(waiting.exceptionNow()).isInstanceOf(JournalException.Unavailable.class);
        assertThat(write(1).getFirst().exceptionNow()).isInstanceOf(JournalException.Unavailable.class);
    }

    /** Starts an entry with one operation and leaves it in flight. */
    private InFlight alone() throws InterruptedException {
        write(1);
        InFlight entry = next();
        assertThat(entry.operations()).isEqualTo(1);
        return entry;
    }

    private List<CompletableFuture<Done>> write(int operations) {
        return IntStream.range(0, operations).mapToObj(_ -> writer.write(OP)).toList();
    }

    private InFlight next() throws InterruptedException {
        return Objects.requireNonNull(log.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no entry was begun");
    }

    /** Commits entries until they total at least {@code enough} operations. */
    private int operationsUntil(int enough) throws InterruptedException {
        int operations = 0;
        while (operations < enough) {
            InFlight entry = next();
            entry.commit();
            operations += entry.operations();
        }
        return operations;
    }

    /** Polls briefly for an entry that the test does not expect. */
    private @Nullable InFlight begun() throws InterruptedException {
        return log.poll(100, TimeUnit.MILLISECONDS);
    }
}
