package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/** Reports each entry and each installed snapshot to a {@link Ledger}, and lets a test delay the syncs of the log. */
final class LedgerMachine extends BaseStateMachine {
    private final Ledger ledger;
    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
    private final AtomicInteger installed = new AtomicInteger();
    private volatile Supplier<CompletableFuture<Void>> sync = () -> CompletableFuture.completedFuture(null);
    private Ledger.Applied last = new Ledger.Applied(0, "", 0); // only on the applying thread

    LedgerMachine(Ledger ledger) {
        this.ledger = ledger;
    }

    /** The content of a snapshot that ends with this entry. */
    static String snapshotOf(Ledger.Applied entry) {
        return entry.history() + "\n" + entry.content() + "\n" + "padding to fill several chunks\n".repeat(12);
    }

    /** Each later sync of the log lasts until the future from {@code sync} completes. */
    void delaySyncs(Supplier<CompletableFuture<Void>> sync) {
        this.sync = sync;
    }

    int installedSnapshots() {
        return installed.get();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        getLifeCycle().startAndTransition(() -> super.initialize(server, group, storage), IOException.class);
        snapshots.init(storage);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return sync.get();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        String content = entry.getStateMachineLogEntry().getLogData().toStringUtf8();
        apply(entry.getTerm(), entry.getIndex(), content);
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        apply(term, index, "members");
    }

    private void apply(long term, long index, String content) {
        last = new Ledger.Applied(term, content, 1_000_003 * last.history() + Objects.hash(term, content));
        ledger.applied(getId().toString(), index, last);
        updateLastAppliedTermIndex(term, index);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex at = getLastAppliedTermIndex();
        Path file = snapshots.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        // Other threads look for snapshots, and keep the size that they find.
        Files.move(
                Files.writeString(file.resolveSibling("unfinished"), snapshotOf(last)),
                file,
                StandardCopyOption.ATOMIC_MOVE);
        FileInfo info = new FileInfo(file, MD5FileUtil.computeAndSaveMd5ForFile(file.toFile()));
        snapshots.updateLatestSnapshot(new SingleFileSnapshotInfo(info, at));
        return at.getIndex();
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        SingleFileSnapshotInfo snapshot = snapshots.loadLatestSnapshot();
        List<String> lines = Files.readAllLines(snapshot.getFile().getPath());
        last = new Ledger.Applied(snapshot.getTerm(), lines.get(1), Long.parseLong(lines.getFirst()));
        ledger.applied(getId().toString(), snapshot.getIndex(), last);
        setLastAppliedTermIndex(snapshot.getTermIndex());
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        installed.incrementAndGet();
    }
}
