package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.gateway.wire.Ckr;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The changes that this node is executing. If a client resends one after a disconnect or timeout, the retry waits for
 * the first attempt, so that slow work such as key generation is not started twice. Thread-safe.
 */
final class InFlightChanges {
    private static final WireResult NO_ANSWER = WireResult.refused(Ckr.DEVICE_ERROR, 0);

    private final Map<RequestId, Attempt> attempts = new ConcurrentHashMap<>();

    private record Attempt(Octets content, Call call, CompletableFuture<WireResult> answer) {}

    /** Executes a change, or waits for the attempt that is already executing it. */
    WireResult once(Call call, Octets content, Supplier<WireResult> change) {
        while (true) {
            Attempt mine = new Attempt(content, call, new CompletableFuture<>());
            Attempt first = attempts.putIfAbsent(call.request(), mine);
            if (first == null) {
                return execute(mine, change);
            }
            if (!first.content().equals(content)) {
                return WireResult.refused(FaultCodes.codeOf(Fault.REQUEST_NUMBER_REUSED), 0);
            }
            WireResult answer = await(first, call);
            boolean ranOutOfTime =
                    answer.code() == Ckr.DEVICE_ERROR && first.call().remainingNanos() == 0;
            // The first attempt may predate a move, which voids its receipt. Executed again, the change is committed.
            boolean isUncommitted = first.call().receipts().receipt().isPresent();
            if (isUncommitted && answer.code() == Ckr.OK) {
                continue;
            }
            if (!ranOutOfTime || call.remainingNanos() == 0) {
                return answer;
            }
        }
    }

    private WireResult execute(Attempt mine, Supplier<WireResult> change) {
        WireResult answer = NO_ANSWER;
        try {
            answer = change.get();
            return answer;
        } finally {
            attempts.remove(mine.call().request(), mine);
            mine.answer().complete(answer);
        }
    }

    private static WireResult await(Attempt first, Call call) {
        try {
            return first.answer().get(call.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return NO_ANSWER;
        } catch (TimeoutException | ExecutionException e) {
            return NO_ANSWER;
        }
    }
}
