package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InFlightChangesTest {
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final Octets GENERATION = Octets.ofHex("01");
    private static final Octets DESTRUCTION = Octets.ofHex("02");
    private static final WireResult MADE = WireResult.done(new Reply.GenerateKey(14), 1);
    private static final WireResult NO_ANSWER = WireResult.refused(Ckr.DEVICE_ERROR, 0);

    private final InFlightChanges changes = new InFlightChanges();
    private final AtomicInteger attempts = new AtomicInteger();

    private static Call call(long number, Duration patience) {
        return new Call(
                Principal.application("test", AccessPolicy.UNRESTRICTED),
                APPLICATION,
                number,
                number,
                System.nanoTime() + patience.toNanos(),
                0);
    }

    /** Starts {@code change} on another thread and returns once that thread is waiting. */
    private CompletableFuture<WireResult> waiting(Call call, Supplier<WireResult> change) {
        CompletableFuture<WireResult> answer = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().start(() -> answer.complete(changes.once(call, GENERATION, change)));
        await().until(() -> Stream.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)
                .anyMatch(state -> thread.getState() == state));
        return answer;
    }

    private Supplier<WireResult> slow(CompletableFuture<WireResult> end) {
        return () -> {
            attempts.incrementAndGet();
            return end.join();
        };
    }

    @Test
    void answersARepeatWithTheResultOfTheRunningAttempt() {
        CompletableFuture<WireResult> end = new CompletableFuture<>();
        Duration patience = Duration.ofMinutes(1);
        List<CompletableFuture<WireResult>> answers = List.of(
                waiting(call(1, patience), slow(end)),
                waiting(call(1, patience), slow(end)),
                waiting(call(1, patience), slow(end)));
        end.complete(MADE);
        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isEqualTo(MADE));
        assertThat(attempts).hasValue(1);
        assertThat(changes.once(call(2, patience), GENERATION, () -> NO_ANSWER)).isEqualTo(NO_ANSWER);
    }

    @Test
    void refusesAnotherRequestUnderTheNumberOfOneInProgress() {
        CompletableFuture<WireResult> end = new CompletableFuture<>();
        Duration patience = Duration.ofMinutes(1);
        CompletableFuture<WireResult> first = waiting(call(1, patience), slow(end));
        assertThat(changes.once(call(1, patience), DESTRUCTION, () -> MADE))
                .isEqualTo(WireResult.refused(Ckr.ARGUMENTS_BAD, 0));
        end.complete(MADE);
        assertThat(first.join()).isEqualTo(MADE);
    }

    /** Without the receipt the change could be lost, and the receipt may be from before a move. */
    @Test
    void executesARepeatAgainIfTheRunningAttemptGotAReceipt() {
        CompletableFuture<WireResult> end = new CompletableFuture<>();
        Call first = call(1, Duration.ofMinutes(1));
        CompletableFuture<WireResult> acknowledged = waiting(first, slow(end));
        CompletableFuture<WireResult> repeat = waiting(call(1, Duration.ofMinutes(1)), slow(end));
        SessionHandle session = new SessionHandle(1);
        first.receipts().set(Optional.of(new Receipt(session, 1, GENERATION)), new CommittedVersion(session, 0));
        end.complete(MADE);
        assertThat(List.of(acknowledged.join(), repeat.join())).containsOnly(MADE);
        assertThat(attempts).hasValue(2);
    }

    /** The first attempt timed out, but the retry still has time. */
    @Test
    void restartsIfTheAttemptInProgressRanOutOfTime() {
        CompletableFuture<WireResult> end = new CompletableFuture<>();
        CompletableFuture<WireResult> first = waiting(call(1, Duration.ZERO), slow(end));
        CompletableFuture<WireResult> second = waiting(call(1, Duration.ofMinutes(1)), () -> MADE);
        end.complete(NO_ANSWER);
        assertThat(first.join()).isEqualTo(NO_ANSWER);
        assertThat(second.join()).isEqualTo(MADE);
    }
}
