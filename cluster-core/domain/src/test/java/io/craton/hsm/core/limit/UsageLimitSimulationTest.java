package io.craton.hsm.core.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Runs the real counter and the real nodes' side against each other, with lost, repeated and reordered messages,
 * crashed nodes and new days. A leader change is a lost request or reply, because every decision is committed.
 * Unlike the cluster simulation, it covers daily limits, and shows that a limit can be used up exactly.
 */
class UsageLimitSimulationTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);
    private static final LimitedOperation SIGN = LimitedOperation.SIGN;
    private static final int SEEDS = 100;
    private static final int STEPS = 3_000;
    private static final long TOTAL = 2_000;
    private static final long DAILY = 300;
    private static final long DAY_NANOS = 1_000;

    private record Reply(String holder, long sequence, long size, long validNanos) {}

    private static final class Node {
        final String holder;
        final HeldUses held;
        long sequence;

        Node(String holder) {
            this.holder = holder;
            this.held = new HeldUses(KEY, SIGN, holder);
        }
    }

    private static final class Run {
        final long seed;
        final Random random;
        final List<Node> nodes = new ArrayList<>(List.of(new Node("n0/0"), new Node("n1/0"), new Node("n2/0")));
        final List<BlockRequest> requests = new ArrayList<>();
        final List<Reply> replies = new ArrayList<>();
        final Map<Integer, Long> usesByDay = new HashMap<>();
        LimitedKey key;
        long now;
        long uses;

        /** The sizes of the blocks that a failure has made unusable. */
        long writtenOff;

        Run(long seed, String limits) {
            this.seed = seed;
            this.random = new Random(seed);
            this.key = LimitedKey.UNLIMITED.with(KeyLimits.parse(limits).orElseThrow());
        }

        int day() {
            return (int) (now / DAY_NANOS);
        }

        void step(boolean crashes) {
            now++;
            int index = random.nextInt(nodes.size());
            Node node = nodes.get(index);
            int choice = random.nextInt(100);
            if (choice < 35) {
                use(node, random.nextInt(40));
            } else if (choice < 40) {
                requests.add(node.held.request(++node.sequence, 0, 1, now));
            } else if (choice < 70) {
                deliver(requests, request -> replies.add(decide(request)));
            } else if (choice < 99) {
                deliver(replies, this::accept);
            } else if (crashes && random.nextInt(4) == 0) {
                nodes.set(index, new Node("n" + index + "/" + now));
            }
        }

        /** A message may be lost, and may stay in the network to arrive again, also after its sender has crashed. */
        <T> void deliver(List<T> network, Consumer<T> receiver) {
            if (!network.isEmpty()) {
                int index = random.nextInt(4) == 0 ? random.nextInt(network.size()) : network.size() - 1;
                T message = random.nextInt(4) == 0 ? network.get(index) : network.remove(index);
                if (random.nextInt(5) > 0) {
                    receiver.accept(message);
                }
            }
        }

        void use(Node node, long times) {
            for (long i = 0; i < times; i++) {
                if (!node.held.take(1, now)) {
                    requests.add(node.held.request(++node.sequence, 1, 1, now));
                    return;
                }
                uses++;
                usesByDay.merge(day(), 1L, Long::sum);
            }
        }

        Reply decide(BlockRequest request) {
            LimitedKey before = key;
            key = key.after(request, day());
            assertThat(key.counter(SIGN).total())
                    .as("seed %d", seed)
                    .isGreaterThanOrEqualTo(before.counter(SIGN).total());
            before.openBlocks(SIGN).stream()
                    .filter(block -> !block.holder().equals(request.holder())
                            && !key.openBlocks(SIGN).contains(block))
                    .forEach(block -> writtenOff += block.size());
            return key.counter(SIGN)
                    .blockOf(request.holder())
                    .filter(block -> block.sequence() == request.sequence())
                    .map(block -> new Reply(
                            block.holder(), block.sequence(), block.size(), (block.day() + 1) * DAY_NANOS - now))
                    .orElseGet(() -> new Reply(request.holder(), request.sequence(), 0, 0));
        }

        void accept(Reply reply) {
            nodes.stream()
                    .filter(node -> node.holder.equals(reply.holder()))
                    .forEach(node -> node.held.answered(reply.sequence(), reply.size(), reply.validNanos()));
        }

        void run(int steps, boolean crashes) {
            for (int i = 0; i < steps; i++) {
                step(crashes);
                LimitStatus.Count count = key.status(day()).count(SIGN);
                assertThat(uses)
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(Math.min(TOTAL, count.total() + count.reserved()));
            }
        }

        /** The network heals, all blocks are recalled, and one node uses what is left. */
        void finish() {
            for (Node node : nodes) {
                accept(decide(node.held.request(++node.sequence, 0, 1, now)));
                accept(decide(node.held.request(++node.sequence, 0, 1, now)));
            }
            Node last = nodes.getFirst();
            do {
                use(last, Long.MAX_VALUE);
                accept(decide(requests.getLast()));
            } while (last.held.hasUses(now));
        }
    }

    @Test
    void isExactDespiteLostRepeatedAndLateMessages() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed, "sign=" + TOTAL);
            run.run(run.random.nextInt(STEPS), false);
            run.finish();

            assertThat(run.uses).as("seed %d", seed).isEqualTo(TOTAL);
            assertThat(run.key.counter(SIGN).total()).as("seed %d", seed).isEqualTo(TOTAL);
        }
    }

    @Test
    void losesOnlyTheBlocksOfCrashedNodes() {
        long lost = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed, "sign=" + TOTAL);
            run.run(run.random.nextInt(STEPS), true);
            run.finish();

            assertThat(run.uses).as("seed %d", seed).isBetween(TOTAL - run.writtenOff, TOTAL);
            lost += TOTAL - run.uses;
        }
        assertThat(lost).isPositive();
    }

    @Test
    void neverExceedsADailyLimitAndReachesItOnTheLastDay() {
        for (long seed = 0; seed < SEEDS; seed++) {
            boolean crashes = seed % 2 == 0;
            Run run = new Run(seed, "sign=" + TOTAL + ",sign=" + DAILY + "/day");
            run.run(STEPS + run.random.nextInt(100), crashes);
            run.finish();

            assertThat(run.usesByDay.values()).as("seed %d", seed).allMatch(uses -> uses <= DAILY);
            if (!crashes) {
                assertThat(run.usesByDay).as("seed %d", seed).containsEntry(run.day(), DAILY);
            }
        }
    }
}
