package io.craton.hsm.raft.election;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.membership.PeerRecords;
import io.craton.hsm.raft.workaround.RatisElections;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the leader of a group has exited or is silent, or is told that it is unhealthy, and runs an {@link EarlyElection}. A leader has exited if
 * its stream of entries breaks and its port then refuses a connection. A wrong conclusion costs a pre-vote, and an
 * election if a majority shares it. Thread-safe; no public method blocks.
 */
public final class LeaderWatch implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    private static final Duration STEP = Duration.ofMillis(5);

    /** A process that ends may close its port after its connections. The pause between probes doubles. */
    private static final int PROBES = 5;

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(200);

    private record Vote(String candidate, long atNanos) {}

    private record Suspect(RaftPeer leader, long term, EarlyElection election) {}

    private final ElectionTimeouts base;
    private final Duration shortestTimeout;
    private final AdaptiveTimeouts timeouts;
    private final Recoveries recoveries;
    private final Map<RaftGroupId, Replica> replicas = new ConcurrentHashMap<>();
    private volatile Set<String> lastCandidates = Set.of();

    public LeaderWatch(ElectionTimeouts base, AdaptiveTimeouts timeouts, Recoveries recoveries) {
        this.base = base;
        this.shortestTimeout = Duration.ofMillis(base.minMillis());
        this.timeouts = timeouts;
        this.recoveries = recoveries;
    }

    public void add(GroupId group, RaftServer.Division division) {
        replicas.put(division.getMemberId().getGroupId(), new Replica(group, division));
    }

    public void standLast(Set<String> nodes) {
        lastCandidates = Set.copyOf(nodes);
    }

    /** Call in every heartbeat interval. */
    public void checkSilence() {
        for (Replica replica : replicas.values()) {
            if (RatisElections.isIdleFor(replica.division, shortestTimeout)) {
                replica.suspect(replica.watchesSilence, replica::watchSilence);
            }
        }
    }

    /** Replaces the group's leader if it is one of these nodes. Call again for as long as they are unhealthy. */
    public void depose(RaftGroupId group, Collection<String> unhealthy) {
        if (replicas.get(group) instanceof Replica replica
                && replica.division.getInfo().getLeaderId() instanceof RaftPeerId leader
                && unhealthy.contains(leader.toString())) {
            replica.suspect(replica.deposes, suspect -> replica.depose(suspect, unhealthy));
        }
    }

    /** Whether the sender is being deposed, so that this node accepts neither its entries nor its requests for votes. */
    public boolean refuses(RaftRpcRequestProto request) {
        return replica(request.getRaftGroupId()) instanceof Replica replica
                && replica.deposition.refuses(request.getRequestorId().toStringUtf8(), System.nanoTime());
    }

    /** Whether this node refuses a pre-vote because it is {@linkplain EarlyElection#outranks a better candidate}. */
    public boolean outranks(RequestVoteRequestProto request) {
        return request.getPreVote()
                && replica(request.getServerRequest().getRaftGroupId()) instanceof Replica replica
                && replica.outranks(request);
    }

    /** Whether this node has lost contact with the leader, or as the leader with the majority, in every group. */
    public boolean isCutOff() {
        Duration limit = timeouts.silenceLimit();
        return replicas.values().stream().noneMatch(replica -> replica.hadContactWithin(limit));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private @Nullable Replica receiver;

            @Override
            public void onMessage(Q message) {
                if (receiver == null && message instanceof AppendEntriesRequestProto append) {
                    receiver = replica(append.getServerRequest().getRaftGroupId());
                    if (receiver != null) {
                        receiver.hasNewStream = true;
                    }
                } else if (message instanceof RequestVoteRequestProto request
                        && replica(request.getServerRequest().getRaftGroupId()) instanceof Replica voter) {
                    voter.compareLogs(request);
                }
                super.onMessage(message);
            }

            @Override
            public void onCancel() {
                if (receiver instanceof Replica replica) {
                    replica.hasNewStream = false;
                    replica.suspect(replica.watchesExit, replica::watchExit);
                }
                super.onCancel();
            }
        };
    }

    private @Nullable Replica replica(RaftGroupIdProto group) {
        return replicas.get(ProtoUtils.toRaftGroupId(group));
    }

    private static boolean refusesConnections(RaftPeer peer) {
        var address = PeerRecords.read(peer);
        try (Socket _ = Deadline.within(PROBE_TIMEOUT, it -> it.connect(address.host(), address.raftPort()))) {
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private final class Replica {
        private final GroupId group;
        private final RaftServer.Division division;
        private final AtomicBoolean watchesExit = new AtomicBoolean();
        private final AtomicBoolean watchesSilence = new AtomicBoolean();
        private final AtomicBoolean deposes = new AtomicBoolean();
        private final LeaderRejection deposition = new LeaderRejection();
        private volatile @Nullable Vote vote;

        /** The latest request of a candidate with a shorter log. */
        private volatile @Nullable Vote refused;

        /** Whether a leader has connected since a stream last broke. */
        private volatile boolean hasNewStream;

        Replica(GroupId group, RaftServer.Division division) {
            this.group = group;
            this.division = division;
        }

        /** Runs {@code watch} on a new thread, if it is not running and this replica is a voter with a leader. */
        void suspect(AtomicBoolean isRunning, Consumer<Suspect> watch) {
            long term = division.getInfo().getCurrentTerm();
            RaftPeerId known = division.getInfo().getLeaderId();
            RaftPeer leader = known == null ? null : division.getRaftConf().getPeer(known);
            if (leader == null
                    || !division.getInfo().isFollower()
                    || recoveries.recovering(division.getMemberId().getGroupId())
                    || !isRunning.compareAndSet(false, true)) {
                return;
            }
            Thread.ofPlatform().daemon().name("raft-watch-" + group).start(() -> {
                try {
                    watch.accept(
                            new Suspect(leader, term, election(leader.getId().toString(), term)));
                } catch (RuntimeException e) {
                    LOG.warn("{}: the check of the leader failed: {}", group, e.toString());
                } finally {
                    isRunning.set(false);
                }
            });
        }

        private EarlyElection election(String leader, long term) {
            List<String> voters = division.getRaftConf().getCurrentPeers().stream()
                    .map(peer -> peer.getId().toString())
                    .toList();
            EarlyElection.Follower follower =
                    FollowerControl.inTerm(division, term, () -> isRecent(vote, name -> !name.equals(leader)));
            return new EarlyElection(
                    follower,
                    division.getId().toString(),
                    leader,
                    voters,
                    lastCandidates,
                    name -> isRecent(refused, name::equals));
        }

        private boolean isRecent(@Nullable Vote latest, Predicate<String> isFor) {
            return latest instanceof Vote(String candidate, long atNanos)
                    && isFor.test(candidate)
                    && System.nanoTime() - atNanos < shortestTimeout.toNanos();
        }

        boolean outranks(RequestVoteRequestProto request) {
            return division.getInfo().isCandidate()
                    && EarlyElection.outranks(
                            division.getId().toString(),
                            Duration.ofMillis(
                                    division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs()),
                            request.getServerRequest().getRequestorId().toStringUtf8(),
                            logOrder(request));
        }

        /** Positive if this replica's log is longer than the candidate's. */
        private int logOrder(RequestVoteRequestProto request) {
            return division.getInfo().isAlive()
                            && division.getRaftLog().getLastEntryTermIndex() instanceof TermIndex own
                    ? own.compareTo(TermIndex.valueOf(request.getCandidateLastEntry()))
                    : -1;
        }

        /** A request that may be granted counts as a vote at once, so that this replica does not stand meanwhile. */
        void compareLogs(RequestVoteRequestProto request) {
            Vote asked = new Vote(request.getServerRequest().getRequestorId().toStringUtf8(), System.nanoTime());
            if (logOrder(request) > 0) {
                refused = asked;
            } else {
                vote = asked;
            }
        }

        boolean hadContactWithin(Duration limit) {
            if (!division.getInfo().isLeader()) {
                return division.getInfo().getLeaderId() != null
                        && timeouts.leaders()
                                .hasHeardWithin(division.getMemberId().getGroupId(), limit, System.nanoTime());
            }
            Collection<RaftPeer> voters = division.getRaftConf().getCurrentPeers();
            long answering = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                    .filter(follower -> follower.getLastRpcElapsedTimeMs() < limit.toMillis())
                    .filter(follower -> voters.contains(ProtoUtils.toRaftPeer(follower.getId())))
                    .count();
            return answering + 1 > voters.size() / 2;
        }

        void watchSilence(Suspect suspect) {
            repeat(suspect, _ -> suspect.election().duringSilence(base, timeouts.delay()));
            if (!division.getInfo().isFollower()) {
                LOG.info(
                        "{}: the leader {} is silent; the limit is {} ms",
                        group,
                        suspect.leader().getId(),
                        timeouts.silenceLimit().toMillis());
            }
        }

        void watchExit(Suspect suspect) {
            for (int probe = 0; probe < PROBES && isCurrent(suspect); probe++) {
                if (refusesConnections(suspect.leader())) {
                    LOG.info(
                            "{}: the leader {} has exited",
                            group,
                            suspect.leader().getId());
                    repeat(suspect, elapsed -> {
                        suspect.election().afterExit(elapsed);
                        return !hasNewStream;
                    });
                    return;
                }
                LockSupport.parkNanos(STEP.toNanos() << probe);
            }
        }

        /** Without its messages, the leader is as good as gone. */
        void depose(Suspect suspect, Collection<String> unhealthy) {
            String leader = suspect.leader().getId().toString();
            if (unhealthy.contains(leader) && deposition.begin(leader, System.nanoTime())) {
                LOG.info("{}: the leader {} is unhealthy; electing another", group, leader);
                repeat(suspect, elapsed -> {
                    suspect.election().afterExit(elapsed);
                    return true;
                });
            }
        }

        private void repeat(Suspect suspect, Predicate<Duration> step) {
            long startNanos = System.nanoTime();
            Duration elapsed = Duration.ZERO;
            while (elapsed.toMillis() < base.maxMillis() && isCurrent(suspect) && step.test(elapsed)) {
                LockSupport.parkNanos(STEP.toNanos());
                elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            }
        }

        private boolean isCurrent(Suspect suspect) {
            return division.getInfo().isAlive() && division.getInfo().getCurrentTerm() == suspect.term();
        }
    }
}
