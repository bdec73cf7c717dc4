package io.craton.hsm.raft.workaround;

import io.craton.hsm.raft.storage.VoteFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.AwaitToRun;

/** Corrects how the log of Ratis 3.3.1 stores votes, and how it closes. */
public final class RatisLog {
    private RatisLog() {}

    /**
     * Opens the log of a replica whose state machine is being initialised, so that it is corrected before the first
     * election. Votes are then stored with {@link VoteFiles}: Ratis would empty the file on a full disk, and its election
     * thread would end without a trace.
     *
     * @param stored is told how long each vote took to store
     * @param failed is told when a vote cannot be stored; the replica must then stop
     */
    public static void open(
            RaftServer.Division division, RaftStorage storage, Consumer<Duration> stored, Consumer<IOException> failed)
            throws IOException {
        Votes votes = new Votes(division, storage, stored, failed);
        votes.write(storage.getMetadataFile().getMetadata());
        Object log = ((Supplier<?>) PrivateMember.STATE_LOG.get(PrivateMember.SERVER_STATE.get(division))).get();
        PrivateMember.LOG_STORAGE.set(log, votes);
        PrivateMember.LOG_EVICTION.set(log, new Eviction((AwaitToRun) PrivateMember.LOG_EVICTION.get(log)));
    }

    /** Closing a log waits for its eviction thread, under a lock that the thread may need. This removes the wait. */
    private static final class Eviction extends AwaitToRun {
        private final AwaitToRun running;

        Eviction(AwaitToRun running) {
            super(running, () -> {});
            this.running = running;
        }

        @Override
        public void signal() {
            running.signal();
        }

        @Override
        public void close() {
            Thread.ofVirtual().name("raft-eviction-close").start(running::close);
        }
    }

    private static final class Votes implements RaftStorage, RaftStorageMetadataFile {
        private final RaftServer.Division division;
        private final RaftStorage storage;
        private final Consumer<Duration> timed;
        private final Consumer<IOException> failed;
        private RaftStorageMetadata stored = RaftStorageMetadata.getDefault(); // guarded by this

        Votes(
                RaftServer.Division division,
                RaftStorage storage,
                Consumer<Duration> timed,
                Consumer<IOException> failed) {
            this.division = division;
            this.timed = timed;
            this.storage = storage;
            this.failed = failed;
        }

        synchronized void write(RaftStorageMetadata vote) throws IOException {
            long startNanos = System.nanoTime();
            VoteFiles.writeVote(
                    getStorageDir().getCurrentDir().toPath(),
                    vote.getTerm(),
                    vote.getVotedFor().toString());
            stored = vote;
            timed.accept(Duration.ofNanos(System.nanoTime() - startNanos));
        }

        /**
         * Stores the replica's present term and vote in place of the given ones. A candidate reads those without the
         * replica's lock ({@code LeaderElection.askForVotes}, 3.3.1), and could overwrite a vote that the replica has
         * granted since. After a restart, it could then vote twice in that term.
         */
        @Override
        public void persist(RaftStorageMetadata possiblyOutdated) throws IOException {
            synchronized (division) {
                Object state = PrivateMember.SERVER_STATE.get(division);
                store(RaftStorageMetadata.valueOf(division.getInfo().getCurrentTerm(), (RaftPeerId)
                        PrivateMember.STATE_VOTED_FOR.getOrNull(state)));
            }
        }

        private synchronized void store(RaftStorageMetadata vote) throws IOException {
            try {
                if (!vote.equals(stored)) {
                    write(vote);
                }
            } catch (IOException e) {
                failed.accept(e);
                throw e;
            }
        }

        @Override
        public synchronized RaftStorageMetadata getMetadata() {
            return stored;
        }

        @Override
        public RaftStorageMetadataFile getMetadataFile() {
            return this;
        }

        @Override
        public void initialize() throws IOException {
            storage.initialize();
        }

        @Override
        public RaftStorageDirectory getStorageDir() {
            return storage.getStorageDir();
        }

        @Override
        public CorruptionPolicy getLogCorruptionPolicy() {
            return storage.getLogCorruptionPolicy();
        }

        @Override
        public void close() throws IOException {
            storage.close();
        }
    }
}
