package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.storage.DataDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one damaged replica out of service. The replica hands its leadership to a healthy voter. It is given up only
 * when the healthy voters are a majority, because until then the group may need its vote and its log.
 *
 * <p>A damaged replica reports no term to other nodes from before it asks for theirs. Two damaged replicas therefore
 * never count on each other.
 *
 * <p>One thread calls {@link #check}; any thread may call the other methods.
 */
final class DamageHandler {
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(DamageHandler.class);

    private final GroupReplica replica;
    private final ReplicaHealth health;
    private final TermClient terms;
    private final DataDirectory directory;

    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private int rounds;

    /** Whether the next start will set the replica aside. */
    private volatile boolean marked;

    DamageHandler(GroupReplica replica, TermClient terms, DataDirectory directory) {
        this.replica = replica;
        this.health = replica.health();
        this.terms = terms;
        this.directory = directory;
    }

    /** Takes the next step, if the replica is damaged. Called periodically. */
    void check() {
        Optional<String> damage = health.damage();
        if (damage.isEmpty() || marked) {
            return;
        }
        if (health.isDistrusted() || replica.recovering()) {
            health.distrust(damage.get());
            mark(damage.get());
        } else if (round.isDone()) {
            round = consultVoters(damage.get(), rounds++);
        }
    }

    private void mark(String reason) {
        try {
            directory.distrust(replica.group(), reason);
            marked = true;
        } catch (IOException e) {
            LOG.warn("cannot mark {} for a rebuild yet: {}", replica.group(), e.getMessage());
        }
    }

    private CompletableFuture<?> consultVoters(String damage, int attempt) {
        List<RaftPeer> voters = replica.members().current().stream()
                .filter(member -> member.role() == RaftMember.Role.VOTER)
                .map(RaftMember::peer)
                .toList();
        return healthy(voters)
                .thenCompose(healthy -> handOver(healthy, attempt).thenRun(() -> {
                    if (healthy.size() > voters.size() / 2) {
                        health.distrust(damage);
                    }
                }));
    }

    /** The other voters whose replicas are running, complete and not known to be damaged. */
    private CompletableFuture<List<String>> healthy(List<RaftPeer> voters) {
        List<CompletableFuture<Optional<String>>> answers = voters.stream()
                .filter(voter -> !voter.name().equals(replica.self()))
                .map(this::nameIfHealthy)
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        _ -> answers.stream().flatMap(it -> it.join().stream()).toList(),
                        Thread.ofVirtual().name("raft-damage")::start);
    }

    private CompletableFuture<Optional<String>> nameIfHealthy(RaftPeer voter) {
        CompletableFuture<TermRound.Answer> term = new CompletableFuture<>();
        terms.ask(replica.raftGroup(), voter, term::complete);
        return term.thenApply(it -> it.term() == TermRound.NO_TERM ? Optional.empty() : Optional.of(voter.name()));
    }

    private CompletableFuture<Void> handOver(List<String> healthy, int attempt) {
        if (healthy.isEmpty() || !replica.leads()) {
            return CompletableFuture.completedFuture(null);
        }
        String to = healthy.get(Math.floorMod(attempt, healthy.size()));
        return replica.transferLeadership(RaftPeerId.valueOf(to), TRANSFER_TIMEOUT)
                .exceptionally(failure -> {
                    LOG.warn("{}: cannot transfer leadership to {}: {}", replica.group(), to, failure.toString());
                    return null;
                });
    }

    /** Whether the replica has stopped, and would not stop again for the same damage after a restart. */
    boolean needsRestart() {
        return health.damage().isPresent() ? marked : !replica.isAlive();
    }

    /** Whether a restart would forget that the replica is distrusted. */
    boolean isUnmarked() {
        return health.isDistrusted() && !marked;
    }

    /** One line about what is wrong with the replica and what happens next; empty if it is healthy. */
    Optional<String> fault() {
        String subject = "the replica of " + replica.group();
        String next = health.isDistrusted()
                ? " will be rebuilt: "
                : " is damaged, and cannot be rebuilt until the other nodes are a healthy majority: ";
        return health.damage()
                .map(damage -> subject + next + damage)
                .or(() -> replica.isAlive()
                        ? Optional.empty()
                        : Optional.of(subject + " has stopped: "
                                + health.stopReason().orElse("see the node log for the cause")));
    }
}
