package io.craton.hsm.actors.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class EncryptionAllowanceTest {
    private static final int BLOCKS = 200;
    private static final int BLOCK = 1_000;
    private static final int THREADS = 4;

    private final AtomicInteger asks = new AtomicInteger();

    private CompletableFuture<Outcome<TokenReply.Reservation>> answer() {
        return CompletableFuture.completedFuture(
                asks.incrementAndGet() <= BLOCKS
                        ? Outcome.done(new TokenReply.Reserved(BLOCK))
                        : Outcome.refused(Fault.KEY_EXHAUSTED));
    }

    private static long takeAll(EncryptionAllowance allowance) {
        long taken = 0;
        while (true) {
            if (allowance.take()) {
                taken++;
            } else if (allowance.isExhausted()) {
                return taken;
            } else {
                allowance.more().join();
            }
        }
    }

    @Test
    void neverExceedsTheReservationUnderConcurrency() throws Exception {
        EncryptionAllowance allowance = new EncryptionAllowance(this::answer);
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<Long>> all = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                all.add(threads.submit(() -> takeAll(allowance)));
            }
            long taken = 0;
            for (Future<Long> one : all) {
                taken += one.get();
            }
            // A thread that is paused during a failed attempt may cause the last encryption to go unused.
            assertThat(taken).isBetween((long) BLOCKS * BLOCK - THREADS, (long) BLOCKS * BLOCK);
        }
    }

    @Test
    void requestsMoreWhenHalfIsUsed() {
        EncryptionAllowance allowance = new EncryptionAllowance(this::answer);
        assertThat(allowance.take()).isFalse();
        allowance.more().join();
        for (int i = 0; i < BLOCK / 2; i++) {
            assertThat(allowance.take()).isTrue();
        }
        assertThat(asks).hasValue(1);
        assertThat(allowance.take()).isTrue();
        assertThat(asks).hasValue(2);
    }
}
