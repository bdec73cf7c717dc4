package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.NoMajorityException;
import io.craton.hsm.actors.shard.ShardRouter;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.usage.UsageReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the leader of a token's group. Retries until the leader answers, the deadline passes, or this node
 * is known to have no majority. Thread-safe.
 */
public final class TokenClient {
    private static final Logger LOG = LoggerFactory.getLogger(TokenClient.class);

    /** How often {@link #awaitWithMajority} checks that there is still a majority. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The timeout of one request. A caller with a later deadline retries, here or on another node. */
    private static final Duration ROUND = Duration.ofSeconds(30);

    /** How long a background request waits if the router has no room for it. */
    private static final Duration FULL_ROUTER_PAUSE = Duration.ofMillis(500);

    /** More than all connections of a node have under way, and a small part of what the router accepts. */
    private static final int BUSY_REQUESTS = 1_024;

    /**
     * The outcome of a question, with what the token has said about it.
     *
     * @param isRepeated whether an earlier attempt of the same request has executed it
     * @param device where the token keeps its keys; only the reply to a new session has it
     */
    public record Reply<R>(Outcome<R> outcome, boolean isRepeated, Optional<DeviceBinding> device) {}

    private final Consensus consensus;
    private final ShardRouter<TokenMessage> router;
    private final TokenDirectory directory;

    public TokenClient(Consensus consensus, ShardRouter<TokenMessage> router, TokenDirectory directory) {
        this.consensus = consensus;
        this.router = router;
        this.directory = directory;
    }

    public TokenDirectory directory() {
        return directory;
    }

    /** Asks the leader of each group once. Blocks until all have answered, or until the deadline. */
    public TokenSlots slots(long deadlineNanos) {
        Map<SlotId, CompletionStage<Outcome<TokenReply.Slots>>> asked = new TreeMap<>();
        firstSlots().forEach(first -> asked.put(first, askLater(first, deadlineNanos, TokenMessage.ListSlots::new)));
        List<SlotId> found = new ArrayList<>();
        List<SlotId> silent = new ArrayList<>();
        asked.forEach((first, reply) -> {
            if (answer(reply, deadlineNanos) instanceof Outcome.Done<TokenReply.Slots>(var listed)) {
                found.addAll(listed.slots());
            } else {
                List<SlotId> known = slotsKnownHere(consensus.groupOf(first));
                silent.addAll(known.isEmpty() ? List.of(first) : known);
            }
        });
        return new TokenSlots(found, silent);
    }

    /** Passes on the slots that may hold a token, whenever the leader of their group answers. Does not block. */
    public void findSlots(Consumer<SlotId> found) {
        for (SlotId first : firstSlots()) {
            var _ = askUntilAnswered(first, TokenMessage.ListSlots::new).thenAccept(reply -> {
                if (reply instanceof Outcome.Done<TokenReply.Slots>(var listed)) {
                    listed.slots().forEach(found);
                }
            });
        }
    }

    /** The slots that have had a token according to this node's replicas, which may be behind or unreadable. */
    public List<SlotId> slotsKnownHere() {
        return IntStream.rangeClosed(1, consensus.tokenGroups())
                .boxed()
                .flatMap(group -> slotsKnownHere(group).stream())
                .toList();
    }

    private List<SlotId> slotsKnownHere(int group) {
        try {
            return directory.written(group);
        } catch (RuntimeException e) {
            LOG.debug("cannot read the replica of group {}: {}", group, e.toString());
            return List.of();
        }
    }

    /** One slot of each group that has any, to address the group's leader. */
    private List<SlotId> firstSlots() {
        return IntStream.rangeClosed(1, consensus.tokenGroups())
                .boxed()
                .flatMap(group -> directory.slotsOf(group).stream().limit(1))
                .toList();
    }

    /** Sends a question without waiting. The stage fails as described in {@link ShardRouter#ask}. */
    public <R extends TokenReply> CompletionStage<Outcome<R>> askLater(
            SlotId slot, long deadlineNanos, TokenMessage.Factory<R> question) {
        Exchange<R> exchange = new Exchange<>(question);
        return send(slot, deadlineNanos, exchange).thenApply(exchange::outcome);
    }

    private CompletionStage<TokenReply> send(SlotId slot, long deadlineNanos, Exchange<?> exchange) {
        return router.ask(consensus.groupOf(slot), slot.value(), exchange::attempt, deadlineNanos);
    }

    /** Retries until there is a reply, even without a majority or room in the router. Fails only if this node stops. */
    public <R extends TokenReply> CompletionStage<Outcome<R>> askUntilAnswered(
            SlotId slot, TokenMessage.Factory<R> question) {
        Exchange<R> exchange = new Exchange<>(question);
        CompletableFuture<TokenReply> answer = new CompletableFuture<>();
        askUntilAnswered(slot, exchange::attempt, answer);
        return answer.thenApply(exchange::outcome);
    }

    private void askUntilAnswered(
            SlotId slot, Function<ActorRef<TokenReply>, TokenMessage> message, CompletableFuture<TokenReply> answer) {
        var _ = router.<TokenReply>askInBackground(
                        consensus.groupOf(slot), slot.value(), message, System.nanoTime() + ROUND.toNanos())
                .whenComplete((reply, failure) -> {
                    if (failure == null) {
                        answer.complete(reply);
                    } else if (router.isClosed()) {
                        answer.completeExceptionally(failure);
                    } else if (failure instanceof TimeoutException) {
                        askUntilAnswered(slot, message, answer);
                    } else if (failure instanceof RejectedExecutionException) {
                        Background.after(FULL_ROUTER_PAUSE).execute(() -> askUntilAnswered(slot, message, answer));
                    } else {
                        LOG.warn("cannot send a request to the token in slot {}: {}", slot.value(), failure.toString());
                        answer.completeExceptionally(failure);
                    }
                });
    }

    /** Completes when the token has counted the report, now or earlier. */
    public CompletionStage<?> report(SlotId slot, UsageReport report) {
        return askUntilAnswered(slot, replyTo -> new TokenMessage.Change(new TokenCommand.ReportUses(report), replyTo));
    }

    /** See {@link LedgerCommand.Release}. Does not block. */
    public void release(SlotId slot, DeviceBinding device, String label) {
        var _ = askUntilAnswered(
                slot, to -> new TokenMessage.ChangeLedger(new LedgerCommand.Release(label, device), to));
    }

    /** Whether optional requests should be left out, because they could displace others. */
    public boolean isBusy() {
        return router.status().underWay() > BUSY_REQUESTS;
    }

    public boolean isWithoutMajority(SlotId slot) {
        return consensus.isWithoutMajority(consensus.groupOf(slot));
    }

    /** The fault to report when a token does not answer. */
    public Fault noAnswerFault(SlotId slot) {
        return isWithoutMajority(slot) ? Fault.NO_MAJORITY : Fault.DEVICE_ERROR;
    }

    /**
     * Sends a request and waits. Returns {@code NO_MAJORITY} if this node has no majority, and {@code DEVICE_ERROR} on
     * timeout. A call with a long deadline, such as key generation, waits only one round and then gets {@code
     * NO_MAJORITY}, so that the client tries another node.
     */
    public <R extends TokenReply> Outcome<R> ask(SlotId slot, long deadlineNanos, TokenMessage.Factory<R> question) {
        return exchange(slot, deadlineNanos, question).outcome();
    }

    /** The same within a call's deadline. Marks the call if the token has recognised it as a retry. */
    public <R extends TokenReply> Outcome<R> ask(Call call, SlotId slot, TokenMessage.Factory<R> question) {
        return exchange(call, slot, question).outcome();
    }

    /** Like {@link #ask(Call, SlotId, TokenMessage.Factory)}, and returns the whole reply. */
    public <R extends TokenReply> Reply<R> exchange(Call call, SlotId slot, TokenMessage.Factory<R> question) {
        Reply<R> reply = exchange(slot, call.deadlineNanos(), question);
        if (reply.isRepeated()) {
            call.retry().set();
        }
        return reply;
    }

    private <R extends TokenReply> Reply<R> exchange(
            SlotId slot, long deadlineNanos, TokenMessage.Factory<R> question) {
        long roundEnd = System.nanoTime() + ROUND.toNanos();
        boolean isLong = deadlineNanos - roundEnd > 0;
        long end = isLong ? roundEnd : deadlineNanos;
        Exchange<R> exchange = new Exchange<>(question);
        TokenReply reply = awaitOrRefuse(send(slot, end, exchange), end, TokenReply.Refusal::new);
        boolean isRoundOver =
                isLong && System.nanoTime() - end >= 0 && reply.equals(new TokenReply.Refusal(Fault.DEVICE_ERROR));
        return exchange.unwrap(isRoundOver ? new TokenReply.Refusal(Fault.NO_MAJORITY) : reply);
    }

    /** Waits for the result of {@link #askLater}, with the faults of {@link #ask}. */
    public <R> Outcome<R> answer(CompletionStage<Outcome<R>> asked, long deadlineNanos) {
        return awaitOrRefuse(asked, deadlineNanos, Outcome::refused);
    }

    private static <T> T awaitOrRefuse(CompletionStage<T> asked, long deadlineNanos, Function<Fault, T> refusal) {
        try {
            return await(asked.toCompletableFuture(), deadlineNanos);
        } catch (TimeoutException e) {
            return refusal.apply(Fault.DEVICE_ERROR);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NoMajorityException) {
                return refusal.apply(Fault.NO_MAJORITY);
            }
            LOG.warn("a request to a token failed: {}", String.valueOf(e.getCause()));
            return refusal.apply(Fault.DEVICE_ERROR);
        }
    }

    /** Waits for a result that needs a majority, until the deadline or until the majority is lost. */
    public <T> T awaitWithMajority(SlotId slot, Future<T> future, long deadlineNanos)
            throws TimeoutException, ExecutionException {
        return awaitUnless(() -> isWithoutMajority(slot), future, deadlineNanos);
    }

    /** Waits for a result that concerns several tokens, until the deadline or until no group has a majority. */
    public <T> T awaitWithAnyMajority(Future<T> future, long deadlineNanos)
            throws TimeoutException, ExecutionException {
        return awaitUnless(
                () -> IntStream.rangeClosed(1, consensus.tokenGroups()).allMatch(consensus::isWithoutMajority),
                future,
                deadlineNanos);
    }

    private static <T> T awaitUnless(BooleanSupplier shouldGiveUp, Future<T> future, long deadlineNanos)
            throws TimeoutException, ExecutionException {
        while (true) {
            long nextPoll = System.nanoTime() + POLL_INTERVAL.toNanos();
            boolean isLast = deadlineNanos - nextPoll <= 0;
            try {
                return await(future, isLast ? deadlineNanos : nextPoll);
            } catch (TimeoutException e) {
                if (isLast
                        || shouldGiveUp.getAsBoolean()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    /** Waits for a future until the deadline. An interrupt counts as the deadline. */
    public static <T> T await(Future<T> future, long deadlineNanos) throws TimeoutException, ExecutionException {
        try {
            return future.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("interrupted");
        }
    }

    /** Names a token in a message for people, by its slot if it does not answer. */
    public String name(Call call, SlotId slot) {
        Outcome<TokenReply.Viewed> reply = ask(call, slot, to -> new TokenMessage.View(Optional.empty(), to));
        return Wording.token(
                reply instanceof Outcome.Done<TokenReply.Viewed>(var it)
                        ? it.view().label()
                        : "",
                slot.value());
    }
}
