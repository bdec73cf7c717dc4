package io.craton.hsm.audit;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTree.NodeLog;
import io.craton.hsm.core.audit.AuditTreeCodec;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.NoteSigner;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Batch;
import io.craton.hsm.formats.log.LogReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in the cluster's audit tree. It anchors its own records, copies the anchors of other nodes, and
 * cosigns checkpoints as long as the tree is append-only. Each {@link #step} makes some progress, and later steps retry
 * what failed. Not thread-safe unless noted.
 */
public final class AuditTreeUpdater implements AutoCloseable {
    public static final AgreedKind<AuditTree, AuditTreeEvent> KIND = new AgreedKind<>(
            5,
            "audit-tree",
            AuditTree.EMPTY,
            AuditTree::after,
            new PersistedType<>("audit-tree.state", AuditTree.class, AuditTreeCodec::encode, AuditTreeCodec::decode),
            new PersistedType<>(
                    "audit-tree.event",
                    AuditTreeEvent.class,
                    AuditTreeCodec::encodeEvent,
                    AuditTreeCodec::decodeEvent));

    /** An idle node writes a heartbeat record at this interval, so that silence indicates a problem. */
    static final Duration HEARTBEAT_INTERVAL = Duration.ofMinutes(1);

    /** A node that anchors nothing for this long is either down or withholding its log. */
    public static final Duration SILENCE = Duration.ofMinutes(3);

    private static final Logger LOG = LoggerFactory.getLogger(AuditTreeUpdater.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Longer than the running nodes need to sign a checkpoint. */
    private static final Duration NEXT_CHECKPOINT = Duration.ofSeconds(10);

    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);
    private static final int PAUSE_PER_STEP = 20;

    /** A node without new records reads the tree only once in this many steps. */
    private static final int QUIET_STEPS = 5;

    private final String node;
    private final String origin;
    private final AuditLog log;
    private final LogReader reader;
    private final TreeCopy copy;
    private final NoteSigner signer;
    private final Clock clock;

    private Optional<Batch> pending = Optional.empty();
    private Checkpoint open = AuditTree.EMPTY.checkpoint().checkpoint();
    private Instant openSince = Instant.EPOCH;

    /** The last stored checkpoint. */
    private volatile Optional<Checkpoint.Signed> published = Optional.empty();

    private int quietSteps;
    private volatile String alarm = "";
    private volatile AuditTree seen = AuditTree.EMPTY;

    AuditTreeUpdater(
            String node, String origin, AuditLog log, LogReader reader, TreeCopy copy, NoteSigner signer, Clock clock) {
        this.node = node;
        this.origin = origin;
        this.log = log;
        this.reader = reader;
        this.copy = copy;
        this.signer = signer;
        this.clock = clock;
    }

    /**
     * Opens the tree copy in {@code directory}.
     *
     * @param keyFile this node's signing key; created if it is missing
     * @param cluster the cluster name, which also names the tree
     */
    public static AuditTreeUpdater open(
            Path directory, Path keyFile, String cluster, String node, AuditLog log, Clock clock)
            throws IOException, AuditLogException {
        String origin = "craton-hsm/" + cluster;
        return new AuditTreeUpdater(
                node,
                origin,
                log,
                new LogReader(directory),
                TreeCopy.open(directory),
                NodeKeyFile.open(keyFile, origin, node),
                clock);
    }

    /**
     * How long to wait after a step that took this long. A step starts again if another node changes the tree meanwhile,
     * so slow or distant nodes that kept the usual pace would mostly repeat each other's work.
     */
    public static Duration pauseAfter(Duration step) {
        return Duration.ofNanos(Math.clamp(PAUSE_PER_STEP * step.toNanos(), MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
    }

    /** Reads the cluster's tree and submits this node's updates. */
    public void step(AgreedState<AuditTree, AuditTreeEvent> state)
            throws AgreedState.UnavailableException, IOException, AuditLogException {
        boolean isQuiet = seen.log(node)
                .filter(mine -> mine.head().equals(log.head().hash()))
                .isPresent();
        quietSteps = isQuiet ? quietSteps + 1 : 0;
        if (quietSteps % QUIET_STEPS != 0) {
            return;
        }
        AuditTree tree = state.follow(TIMEOUT);
        seen = tree;
        List<AuditTreeEvent> events = next(tree);
        if (!events.isEmpty()) {
            state.change(TIMEOUT, now -> new AgreedState.Change<>(stillValid(events, tree, now), true));
        }
    }

    /** Drops this node's proposal if the checkpoint has changed in the meantime. */
    private static List<AuditTreeEvent> stillValid(List<AuditTreeEvent> events, AuditTree then, AuditTree now) {
        return now.checkpoint().equals(then.checkpoint())
                ? events
                : events.stream()
                        .filter(event -> !(event instanceof AuditTreeEvent.Proposed))
                        .toList();
    }

    /** The events that this node should submit for {@code tree}. Events that arrive out of date have no effect. */
    List<AuditTreeEvent> next(AuditTree tree) throws IOException, AuditLogException {
        if (!copy.follow(tree)) {
            raiseAlarm("the cluster's audit tree conflicts with this node's copy, so this node does not sign it");
            return List.of();
        }
        Optional<NodeLog> mine = tree.log(node);
        if (mine.isEmpty()) {
            return List.of(new AuditTreeEvent.Joined(node, signer.key()));
        }
        if (!mine.get().key().equals(signer.key())) {
            raiseAlarm("the cluster has a different audit key registered for this node");
            return List.of();
        }
        if (!mine.get().broken().isEmpty()) {
            raiseAlarm("this node " + mine.get().broken());
            return List.of();
        }
        alarm = "";
        List<AuditTreeEvent> events = new ArrayList<>();
        batch(mine.get())
                .ifPresent(batch -> events.add(new AuditTreeEvent.Anchored(
                        batch.anchor(clock.instant()).sign(signer))));
        checkpoint(tree, events);
        return events;
    }

    /** The records that are not anchored yet. */
    private Optional<Batch> batch(NodeLog mine) throws IOException, AuditLogException {
        if (pending.isEmpty()) {
            Batch taken = log.takeBatch();
            pending = taken.isEmpty() ? Optional.empty() : Optional.of(taken);
        }
        boolean anchored = pending.isPresent()
                && pending.get().head().sequence() == mine.last()
                && pending.get().head().hash().equals(mine.head());
        if (anchored) {
            pending = Optional.empty();
            return batch(mine);
        }
        if (pending.isEmpty() && log.head().sequence() > 0) {
            if (mine.last() == NodeLog.NONE || !mine.head().equals(log.head().hash())) {
                // Either the records predate this start, or the log differs from what this node anchored.
                pending = Optional.of(reader.from(mine.last() + 1, log.head()));
            } else if (Duration.between(mine.time(), clock.instant()).compareTo(HEARTBEAT_INTERVAL) >= 0) {
                var _ = log.writeSoon(new AuditEntry(
                        clock.instant(), Actor.Itself.NODE, AuditAction.of("SignOfLife"), AuditEntry.SUCCESS, ""));
            }
        } else if (pending.isPresent() && pending.get().first() != Math.max(0, mine.last()) + 1) {
            pending = Optional.of(reader.from(mine.last() + 1, pending.get().head()));
        }
        return pending;
    }

    private void checkpoint(AuditTree tree, List<AuditTreeEvent> events) throws IOException {
        Checkpoint.Signed present = tree.checkpoint();
        if (!present.checkpoint().equals(open)) {
            open = present.checkpoint();
            openSince = clock.instant();
        }
        long alive = tree.logs().values().stream().filter(this::isAlive).count();
        boolean isLate = openSince.plus(NEXT_CHECKPOINT).isBefore(clock.instant());
        boolean isDone = present.signatures().size() >= alive || isLate;
        publish(tree.signed(), alive);
        if (isDone) {
            publish(present, alive);
        }
        boolean isSigned = present.signatures().stream()
                .anyMatch(it -> it.name().equals(signer.key().name()));
        // The local copy has been checked against the tree, so the tree's history can be trusted here.
        if (!isSigned
                && open.size() > 0
                && open.size() >= tree.before().size()
                && open.equals(headAt(tree, open.size()))) {
            events.add(new AuditTreeEvent.Cosigned(
                    open.size(), open.cosign(signer, clock.instant().getEpochSecond())));
        }
        if (isDone && tree.size() > open.size()) {
            events.add(new AuditTreeEvent.Proposed(origin));
        }
    }

    /** Silent nodes, such as removed ones, are not expected to sign. */
    private boolean isAlive(NodeLog log) {
        return log.time().plus(SILENCE).isAfter(clock.instant());
    }

    private void publish(Checkpoint.Signed checkpoint, long alive) throws IOException {
        if (checkpoint.checkpoint().size()
                        > published.map(it -> it.checkpoint().size()).orElse(0L)
                && checkpoint.signatures().size() > alive / 2) {
            copy.add(checkpoint);
            published = Optional.of(checkpoint);
        }
    }

    private Checkpoint headAt(AuditTree tree, long size) {
        var range = tree.before();
        for (var anchor : tree.recent().subList(0, (int) (size - tree.before().size()))) {
            range = range.plus(anchor.leaf());
        }
        return new Checkpoint(origin, size, range.root());
    }

    /** Logs each distinct alarm once. */
    private void raiseAlarm(String message) {
        if (!message.equals(alarm)) {
            LOG.error("ALARM: {}", message);
            alarm = message;
        }
    }

    /** The sequence number of this node's last anchored record, as of the last step. Thread-safe. */
    public long anchored() {
        return seen.log(node).map(NodeLog::last).orElse(0L);
    }

    /** The latest checkpoint with enough signatures; empty until the first one after startup. Thread-safe. */
    public Optional<Checkpoint.Signed> published() {
        return published;
    }

    /** Returns read access to the files in {@code directory}, including the tree copy. The result is thread-safe. */
    public AuditFiles files(Path directory, AuditLog log) {
        return new AuditFiles(directory, () -> log.head().sequence(), List.of(log::newest, copy::newest));
    }

    /** Why this node is not updating the tree; empty if it is. */
    public String alarm() {
        return alarm;
    }

    /** The audit log problems of all nodes, as of the last step. Thread-safe. */
    public List<AuditProblem> problems() {
        List<AuditProblem> problems =
                new ArrayList<>(TreeStatus.of(seen, clock.instant()).problems());
        if (!alarm.isEmpty() && seen.log(node).map(NodeLog::broken).orElse("").isEmpty()) {
            problems.add(new AuditProblem(
                    AuditProblem.Kind.FAULT, node, "The node is not updating the audit tree: " + alarm + "."));
        }
        return problems;
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }
}
