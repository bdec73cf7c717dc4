package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.seal.NewPinSealer;
import io.craton.hsm.actors.system.NodeAddress;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.TokenCommand;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link AdminService} by asking the admin actors of all nodes. Also polls the nodes for {@link #lastKnown}:
 * every two seconds, or less often while the cluster is idle ({@link PollingPace}). Thread-safe.
 */
public final class ClusterAdmin implements AdminService, AutoCloseable {
    /** The actor's name, the same on every node. */
    static final String ACTOR_NAME = "admin";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAdmin.class);
    private static final Duration ANSWER_DEADLINE = Duration.ofSeconds(1);
    private static final Duration CONTACT_INTERVAL = Duration.ofSeconds(2);

    private final NodeSystem system;
    private final TokenAdminService tokens;
    private final ActorRef<AdminMessage> own;
    private final ActorRefResolver resolver;
    private final Map<Address, ActorRef<AdminMessage>> others = new ConcurrentHashMap<>();
    private final Map<String, NodeAnswer> known = new ConcurrentHashMap<>();
    private final Map<String, Instant> heard = new ConcurrentHashMap<>();
    private final PollingPace pace = new PollingPace();
    private final NodeFacts facts;
    private final Clock clock;
    private final ClusterTime time;
    private final Cancellable contact;

    private ClusterAdmin(
            NodeSystem system,
            TokenAdminService tokens,
            NodeFacts facts,
            Function<SessionHandle, Optional<SessionIndicator>> indicators,
            Clock clock,
            ClusterTime time) {
        this.system = system;
        this.tokens = tokens;
        this.clock = clock;
        this.time = time;
        this.facts = facts;
        this.own = system.spawn(ACTOR_NAME, AdminActor.create(facts, indicators, pace));
        this.resolver = ActorRefResolver.get(system.system());
        this.contact = Adapter.toClassic(system.system())
                .scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO,
                        CONTACT_INTERVAL,
                        this::contactAll,
                        system.system().executionContext());
    }

    private List<String> names() {
        return system.settings().names();
    }

    private void contactAll() {
        List<String> names = names();
        known.keySet().retainAll(names);
        heard.keySet().retainAll(names);
        announceChanges(names);
        if (names.stream().map(this::lastKnown).anyMatch(NodeAnswer.Silent.class::isInstance)) {
            pace.changed();
        }
        if (pace.nextRound()) {
            names.forEach(this::describe);
        }
    }

    /** A notice may be lost; the receiver then sees the change at its next idle poll. */
    private void announceChanges(List<String> names) {
        try {
            if (pace.observe(facts.describe())) {
                names.forEach(node -> actor(node).tell(new AdminMessage.StatusChanged()));
            }
        } catch (RuntimeException e) {
            // An exception would end the polling.
            LOG.warn("cannot read the status of this node: {}", e.toString());
        }
    }

    /**
     * Starts this node's admin actor. The caller still owns the arguments.
     *
     * @param slots the same on every node
     */
    public static ClusterAdmin start(
            NodeSystem system,
            TokenClient tokens,
            int slots,
            NewPinSealer newPins,
            NodeFacts facts,
            Function<SessionHandle, Optional<SessionIndicator>> indicators,
            Clock clock,
            ClusterTime time) {
        return new ClusterAdmin(system, new TokenAdminService(tokens, slots, newPins), facts, indicators, clock, time);
    }

    @Override
    public Map<String, String> hosts() {
        return system.settings().roster().nodes().stream()
                .collect(Collectors.toMap(NodeAddress::name, NodeAddress::host));
    }

    @Override
    public String self() {
        return system.settings().self();
    }

    @Override
    public List<NodeAnswer> nodes() {
        List<CompletableFuture<NodeAnswer>> answers = names().stream()
                .map(node -> describe(node).toCompletableFuture())
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public List<NodeAnswer> lastKnown() {
        return names().stream().map(this::lastKnown).toList();
    }

    private NodeAnswer lastKnown(String node) {
        return known.getOrDefault(node, new NodeAnswer.Silent(node, Optional.empty()));
    }

    @Override
    public Outcome<Outcome.Unit> transferLeadership(String group, String toNode, Duration deadline) {
        if (!names().contains(toNode)) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        List<NodeAnswer> answers = nodes();
        Optional<NodeDescription> target = described(answers, toNode);
        if (target.isEmpty() || target.get().draining()) {
            return Outcome.refused(Fault.ACTION_PROHIBITED);
        }
        if (target.get().groups().stream().noneMatch(it -> it.name().equals(group))) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        Optional<String> leader = leaderOf(group, answers);
        if (leader.isEmpty()) {
            return Outcome.refused(Fault.DEVICE_ERROR);
        }
        return leader.get().equals(toNode)
                ? Outcome.OK
                : ask(leader.get(), deadline, replyTo -> new AdminMessage.TransferLeadership(group, toNode, replyTo));
    }

    private static Optional<NodeDescription> described(List<NodeAnswer> answers, String node) {
        return answers.stream()
                .filter(answer -> answer.node().equals(node))
                .flatMap(answer -> answer instanceof NodeAnswer.Described(NodeDescription it, Instant _)
                        ? Stream.of(it)
                        : Stream.empty())
                .findFirst();
    }

    /** The node that reports itself as leader in the highest term. */
    static Optional<String> leaderOf(String group, List<NodeAnswer> answers) {
        Optional<String> leader = Optional.empty();
        long term = -1;
        for (NodeAnswer answer : answers) {
            if (answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)) {
                for (NodeDescription.Group it : node.groups()) {
                    if (it.name().equals(group) && it.role() == NodeDescription.Role.LEADER && it.term() > term) {
                        term = it.term();
                        leader = Optional.of(node.node());
                    }
                }
            }
        }
        return leader;
    }

    @Override
    public DrainAnswer drain(String node, boolean draining, Duration deadline) {
        if (!names().contains(node)) {
            return new DrainAnswer.NoSuchNode();
        }
        Optional<String> refusal = draining ? DrainRule.refusal(node, nodes()) : Optional.empty();
        if (refusal.isPresent()) {
            return new DrainAnswer.Refused(refusal.get());
        }
        return switch (ask(node, deadline, replyTo -> new AdminMessage.Drain(draining, replyTo))) {
            case Outcome.Done<Outcome.Unit> _ -> new DrainAnswer.Done();
            case Outcome.Refused<Outcome.Unit>(Fault fault, var _) -> new DrainAnswer.Failed(fault);
        };
    }

    @Override
    public TokenSlots tokenSlots(long deadlineNanos) {
        return tokens.slots(deadlineNanos);
    }

    @Override
    public Outcome<TokenDescription> token(SlotId slot, long deadlineNanos) {
        return tokens.describe(slot, deadlineNanos);
    }

    @Override
    public Outcome<Page<ApplicationView>> applications(
            SlotId slot, Optional<ApplicationId> after, int limit, long deadlineNanos) {
        return tokens.ask(slot, deadlineNanos, replyTo -> new TokenMessage.ListApplications(after, limit, replyTo))
                .map(found -> new Page<>(found.applications(), found.isLast()));
    }

    @Override
    public Outcome<Page<SessionEntry>> sessions(
            SlotId slot, Optional<ApplicationId> application, SessionHandle after, int limit, long deadlineNanos) {
        return tokens.ask(
                        slot,
                        deadlineNanos,
                        replyTo -> new TokenMessage.ListSessions(application, after, limit, replyTo))
                .map(found -> new Page<>(found.sessions(), found.isLast()));
    }

    @Override
    public Map<SessionHandle, Boolean> indicators(List<SessionHandle> sessions) {
        List<CompletableFuture<List<SessionIndicator>>> answers = names().stream()
                .filter(node -> !(known.get(node) instanceof NodeAnswer.Silent))
                .map(node -> askLater(node, ANSWER_DEADLINE, to -> new AdminMessage.ReadIndicators(sessions, to))
                        .handle((reply, _) ->
                                reply instanceof AdminReply.Indicators it ? it.sessions() : List.<SessionIndicator>of())
                        .toCompletableFuture())
                .toList();
        return answers.stream()
                .flatMap(answer -> answer.join().stream())
                .sorted(Comparator.comparingLong(SessionIndicator::moves))
                .collect(
                        Collectors.toMap(SessionIndicator::session, SessionIndicator::isApproved, (_, later) -> later));
    }

    @Override
    public Outcome<Outcome.Unit> evictApplication(
            SlotId slot, ApplicationId application, RequestId by, long deadlineNanos) {
        return tokens.change(slot, deadlineNanos, new TokenCommand.EvictApplication(application, by));
    }

    @Override
    public Outcome<Outcome.Unit> evictSession(SessionHandle session, RequestId by, long deadlineNanos) {
        return session.isWellFormed()
                ? tokens.change(session.slot(), deadlineNanos, new TokenCommand.EvictSession(session, by))
                : Outcome.refused(Fault.SESSION_HANDLE_INVALID);
    }

    @Override
    public ClusterTime time() {
        return time;
    }

    @Override
    public KeyStatisticsService keyStatistics() {
        return new KeyStatisticsService(tokens);
    }

    @Override
    public Outcome<Outcome.Unit> unlockPin(SlotId slot, Role role, RequestId by, long deadlineNanos) {
        return tokens.change(slot, deadlineNanos, new TokenCommand.UnlockPin(role, by));
    }

    @Override
    public Outcome<Outcome.Unit> blankToken(SlotId slot, String serial, RequestId by, long deadlineNanos) {
        return tokens.change(slot, deadlineNanos, new TokenCommand.BlankToken(serial, by));
    }

    @Override
    public TokenManager tokenManager() {
        return tokens;
    }

    @Override
    public MembersAnswer addNode(NewNode node, Duration deadline) {
        return askMetaLeader(deadline, replyTo -> new AdminMessage.AddNode(node, replyTo));
    }

    @Override
    public MembersAnswer removeNode(String node, boolean force, Duration deadline) {
        return askMetaLeader(deadline, replyTo -> new AdminMessage.RemoveNode(node, force, replyTo));
    }

    private MembersAnswer askMetaLeader(Duration deadline, Function<ActorRef<AdminReply>, AdminMessage> message) {
        Optional<String> leader = leaderOf("meta", nodes());
        if (leader.isEmpty()) {
            return MembersAnswer.unavailable("no leader of meta is known");
        }
        try {
            AdminReply reply = askLater(leader.get(), deadline, message)
                    .toCompletableFuture()
                    .get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return Asks.expect(AdminReply.Members.class, reply).answer();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return MembersAnswer.unavailable("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("node {} did not answer an operator's request: {}", leader.get(), e.toString());
            return MembersAnswer.unavailable(leader.get() + " (the leader of meta) did not answer in time");
        }
    }

    private Outcome<Outcome.Unit> ask(
            String node, Duration deadline, Function<ActorRef<AdminReply>, AdminMessage> message) {
        try {
            AdminReply reply = askLater(node, deadline, message)
                    .toCompletableFuture()
                    .get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return switch (Asks.expect(AdminReply.Acknowledgement.class, reply)) {
                case AdminReply.Done() -> Outcome.OK;
                case AdminReply.Refused(Fault fault) -> Outcome.refused(fault);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Outcome.refused(Fault.DEVICE_ERROR);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("node {} did not answer an operator's request: {}", node, e.toString());
            return Outcome.refused(Fault.DEVICE_ERROR);
        }
    }

    private CompletionStage<AdminReply> askLater(
            String node, Duration deadline, Function<ActorRef<AdminReply>, AdminMessage> message) {
        return Asks.ask(actor(node), message::apply, deadline, system.system());
    }

    /** Messages to a removed node go to dead letters. */
    private ActorRef<AdminMessage> actor(String node) {
        if (node.equals(system.settings().self())) {
            return own;
        }
        return system.settings()
                .addressOf(node)
                .map(address ->
                        others.computeIfAbsent(address, _ -> resolver.resolveActorRef(address + "/user/" + ACTOR_NAME)))
                .orElseGet(() -> system.system().deadLetters());
    }

    /** Never fails. */
    private CompletionStage<NodeAnswer> describe(String node) {
        return askLater(node, ANSWER_DEADLINE, AdminMessage.DescribeNode::new).handle((reply, _) -> {
            NodeAnswer answer;
            if (reply instanceof AdminReply.Described(NodeDescription description)
                    && description.node().equals(node)) {
                Instant now = clock.instant();
                heard.put(node, now);
                answer = new NodeAnswer.Described(description, now);
            } else {
                answer = new NodeAnswer.Silent(node, Optional.ofNullable(heard.get(node)));
            }
            known.put(node, answer);
            facts.heard(answer);
            return answer;
        });
    }

    /** Stops polling. The actor ends with the system. */
    @Override
    public void close() {
        contact.cancel();
    }
}
