package io.craton.hsm.ops.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ApprovalMachine;
import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.time.ClusterTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Sixteen clients on three nodes compete for a right to sign three times. The nodes run the real {@link ApprovedAccess}.
 * Whenever one reads or changes the agreed state, the seed decides whether it is paused while other clients go on, and
 * which fault happens. A run takes place on one thread, so its seed repeats it.
 */
class TemporaryRightSimulationTest {
    private static final long SEEDS =
            Long.getLong("craton.simulation.seeds", Boolean.getBoolean("craton.long") ? 5_000 : 300);
    private static final int NODES = 3;
    private static final int CLIENTS = 16;
    private static final int USES = 3;
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-01-01T00:00:00Z"), ZoneOffset.UTC);
    private static final AccessRequest RIGHT = new AccessRequest(
            "ci",
            new SlotId(0),
            new ObjectHandle(1),
            "key",
            AccessTerms.inAdvance(List.of(), USES, Duration.ofHours(1), List.of(), "release"),
            new AccessRequest.Origin("", "native", "", ""));
    private static final AccessRequest CALL =
            RIGHT.with(AccessTerms.ofCall(Set.of(Right.SIGN), Mechanism.ECDSA, Optional.of("ab".repeat(32))));

    private enum Fault {
        /** The node is cut off before its request arrives, or before the reply does. */
        LOST_MESSAGE,
        RESTART,
        /** All nodes stop, and start again with the data of an earlier time. */
        ROLLBACK
    }

    private static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    @Test
    void withoutFaultsExactlyThreeSign() {
        seeds().forEach(seed -> assertThat(new Run(seed, Set.of(), true).signatures())
                .as("seed %d", seed)
                .isEqualTo(USES));
    }

    @Test
    void underFaultsAtMostThreeSign() {
        assertThat(seeds().mapToInt(seed -> {
                            int signatures = new Run(seed, EnumSet.allOf(Fault.class), true).signatures();
                            assertThat(signatures).as("seed %d", seed).isLessThanOrEqualTo(USES);
                            return signatures;
                        })
                        .boxed())
                .contains(0, 1, 2, USES);
    }

    /** Shows that the simulation finds the mistake that witnesses prevent. */
    @Test
    void nodesThatDoNotNoticeTheirRestartSignMoreOften() {
        assertThat(seeds().anyMatch(seed -> new Run(seed, Set.of(Fault.ROLLBACK), false).signatures() > USES))
                .isTrue();
    }

    private static final class Run {
        private final Random random;
        private final Set<Fault> faults;
        private final boolean runsChange;
        private final List<Node> nodes = new ArrayList<>();
        private final List<ChangeRequests> history = new ArrayList<>(List.of(ChangeRequests.NONE));
        private long started;
        private int waitingClients;
        private int signatures;
        private boolean isRacing;

        Run(long seed, Set<Fault> faults, boolean runsChange) {
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.faults = faults;
            this.runsChange = runsChange;
        }

        int signatures() {
            IntStream.range(0, NODES).forEach(_ -> nodes.add(new Node()));
            String id = Refusal.valueOf(nodes.getFirst().access.request(RIGHT)).id();
            nodes.get(1).approvals.approve(id, new OperatorId("ldap", "alice"));
            nodes.get(2).approvals.approve(id, new OperatorId("ldap", "bob"));
            waitingClients = CLIENTS;
            isRacing = true;
            while (waitingClients > 0) {
                nextClient();
            }
            nodes.forEach(node -> node.approvals.close());
            return signatures;
        }

        private void nextClient() {
            waitingClients--;
            Node node = nodes.get(random.nextInt(NODES));
            if (node.access
                    .check(CALL, Optional.empty())
                    .flatMap(_ -> node.access.use(CALL, Optional.empty()))
                    .isDone()) {
                signatures++;
            }
        }

        private boolean happens(Fault fault, int oneIn) {
            return isRacing && faults.contains(fault) && random.nextInt(oneIn) == 0;
        }

        private void restart(int node) {
            nodes.get(node).approvals.close();
            nodes.set(node, new Node());
        }

        private final class Node implements ApprovalState {
            private final long run = runsChange ? ++started : 0;
            private final ApprovalService approvals = new ApprovalService(
                    this, new MemoryTrail().operators(), CLOCK, this::running, ApprovalService::verifierOf, _ -> {});
            private final ApprovedAccess access =
                    new ApprovedAccess(approvals, () -> ApprovalRules.NONE.with(Effect.USE, 2), ClusterTime.of(CLOCK));

            private List<Long> running() {
                return exchange(() ->
                        List.of(run, nodes.get((nodes.indexOf(this) + 1 + random.nextInt(2)) % NODES).run));
            }

            @Override
            public ChangeRequests current() {
                return exchange(history::getLast);
            }

            @Override
            public CommandResult<ApprovalEvent, ApprovalCommand.Fault> submit(ApprovalCommand command) {
                return exchange(() -> {
                    var result = ApprovalMachine.decide(history.getLast(), command);
                    ChangeRequests next = history.getLast();
                    for (ApprovalEvent event : result.events()) {
                        next = ApprovalMachine.evolve(next, event);
                    }
                    history.add(next);
                    return result;
                });
            }

            private <T> T exchange(Supplier<T> atLeader) {
                travel();
                T reply = atLeader.get();
                travel();
                return reply;
            }

            private void travel() {
                while (waitingClients > 0 && random.nextInt(8) == 0) {
                    nextClient();
                }
                if (happens(Fault.RESTART, 60)) {
                    restart(random.nextInt(NODES));
                }
                if (happens(Fault.ROLLBACK, 150)) {
                    history.add(history.get(random.nextInt(history.size())));
                    IntStream.range(0, NODES).forEach(Run.this::restart);
                }
                if (!nodes.contains(this) || happens(Fault.LOST_MESSAGE, 20)) {
                    throw new OperatorStateUnavailableException("no reply");
                }
            }
        }
    }
}
