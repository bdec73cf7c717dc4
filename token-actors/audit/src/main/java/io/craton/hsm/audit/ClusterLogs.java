package io.craton.hsm.audit;

import io.craton.hsm.actors.admin.NodeQuestions;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.formats.query.KeyUsageReports;
import io.craton.hsm.formats.query.LocalLog;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.query.NodeLogs;
import io.craton.hsm.formats.query.QuestionCodec;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the nodes of a running cluster about their logs, and answers their questions about this node's. Thread-safe. */
public final class ClusterLogs implements NodeLogs, AutoCloseable {
    /** Searches compete with cryptography for processors. */
    static final int MAX_RUNNING = 2;

    /** More questions would not be answered in time. */
    static final int MAX_WAITING = 8;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String self;
    private final LocalLog local;
    private final KeyUsageReports reports = new KeyUsageReports(this, System::nanoTime);
    private final ThreadPoolExecutor readers = new ThreadPoolExecutor(
            MAX_RUNNING,
            MAX_RUNNING,
            TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("craton-audit-search").factory());

    /** Null until this node has joined the cluster. */
    private volatile @Nullable NodeQuestions peers;

    public ClusterLogs(String self, LocalLog local) {
        this.self = self;
        this.local = local;
        readers.allowCoreThreadTimeOut(true);
    }

    /** Sets the connection to the other nodes, again after each restart of the actor system. */
    public void connect(NodeQuestions questions) {
        peers = questions;
    }

    /** Without a connection, this node cannot know whether there are other nodes. */
    public boolean isConnected() {
        return peers != null;
    }

    public String self() {
        return self;
    }

    public KeyUsageReports reports() {
        return reports;
    }

    @Override
    public List<String> nodes() {
        NodeQuestions others = peers;
        return others == null ? List.of(self) : others.nodes().stream().sorted().toList();
    }

    @Override
    public <A> CompletableFuture<A> ask(String node, LogQuestion<A> question) {
        NodeQuestions others = peers;
        if (node.equals(self)) {
            return answerHere(question);
        }
        return others == null
                ? failed("this node has not joined the cluster yet")
                : others.ask(node, QuestionCodec.encodeQuestion(question), TIMEOUT)
                        .thenApply(answer -> QuestionCodec.decode(answer, question.answerType()));
    }

    /** Answers another node. Does not block. */
    public CompletableFuture<Octets> answer(Octets question) {
        return answerHere(QuestionCodec.decodeQuestion(question)).thenApply(QuestionCodec::encode);
    }

    private <A> CompletableFuture<A> answerHere(LogQuestion<A> question) {
        // Names are in memory, and must not wait for searches.
        return question instanceof LogQuestion.Names
                ? CompletableFuture.completedFuture(local.answer(question))
                : read(() -> local.answer(question));
    }

    private <A> CompletableFuture<A> read(Supplier<A> work) {
        try {
            return CompletableFuture.supplyAsync(work, readers).orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return failed("it is busy with other searches");
        }
    }

    private static <A> CompletableFuture<A> failed(String reason) {
        return CompletableFuture.failedFuture(new IllegalStateException(reason));
    }

    /** The names and addresses of those processes that any answering node knows. Blocks. */
    public Map<ApplicationId, Caller> names(Collection<ApplicationId> processes) {
        Map<ApplicationId, Caller> names = new HashMap<>();
        processes.forEach(id -> local.processes().of(id).ifPresent(caller -> names.put(id, caller)));
        List<String> unknown = processes.stream()
                .distinct()
                .filter(id -> Optional.ofNullable(names.get(id))
                        .filter(ClusterLogs::hasSource)
                        .isEmpty())
                .map(ApplicationId::toString)
                .toList();
        List<String> nodes = nodes().stream().filter(node -> !node.equals(self)).toList();
        for (int from = 0; from < unknown.size(); from += LogQuestion.Names.MAX_PROCESSES) {
            List<String> some = unknown.subList(from, Math.min(unknown.size(), from + LogQuestion.Names.MAX_PROCESSES));
            Map<String, Reply<LogQuestion.FoundNames>> replies = askEach(nodes, _ -> new LogQuestion.Names(some));
            replies.values().forEach(reply -> add(names, reply));
            nodes = nodes.stream()
                    .filter(node -> replies.get(node) instanceof Reply.Answered)
                    .toList();
        }
        return names;
    }

    private static void add(Map<ApplicationId, Caller> names, Reply<LogQuestion.FoundNames> reply) {
        if (reply instanceof Reply.Answered<LogQuestion.FoundNames>(LogQuestion.FoundNames found)) {
            found.callers()
                    .forEach((id, caller) -> names.merge(
                            new ApplicationId(Octets.ofHex(id)),
                            caller,
                            (known, other) -> hasSource(known) ? known : other));
        }
    }

    private static boolean hasSource(Caller caller) {
        return !caller.source().isEmpty();
    }

    @Override
    public void close() {
        readers.shutdownNow();
    }
}
