package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.DrainAnswer;
import io.craton.hsm.actors.admin.KeyStatisticsService;
import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.UnattendedChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster that a single node cannot produce: n2 does not answer, and slot 1 has lost its leader. Nodes and membership
 * are stubbed. Everything else about tokens goes to a real node.
 */
public final class FakeAdmin implements AdminService {
    private static final SlotId LEADERLESS = new SlotId(1);

    private final AdminService real;
    public volatile boolean allSlotsAnswer;

    /** Whether the creation of a token times out, although the token is created. */
    volatile boolean losesAnswers;

    FakeAdmin(InMemoryNode node) {
        this.real = node.admin();
    }

    @Override
    public KeyStatisticsService keyStatistics() {
        return real.keyStatistics();
    }

    @Override
    public ClusterTime time() {
        return real.time();
    }

    @Override
    public String self() {
        return "n1";
    }

    @Override
    public List<NodeAnswer> nodes() {
        NodeDescription description = new NodeDescription(
                "n1",
                "1",
                new NodeDescription.Levels(2, 2),
                60,
                true,
                false,
                List.of(new Group("g1", Role.LEADER, 4, Optional.of("n1"), 20, 20, true)),
                List.of(new NodeDescription.Certificate(
                        "node", "CN=n1", "CN=ca", "1f", "00ff", 0, 0, Optional.empty())),
                List.of(new NodeDescription.Backend(
                        "jdk",
                        "25",
                        true,
                        "passed",
                        1_700_000_000_000L,
                        List.of(new NodeDescription.SelfTest("SHA256", "FIPS 180-4", true, 12)))),
                List.of());
        return List.of(
                new NodeAnswer.Described(description, Instant.EPOCH), new NodeAnswer.Silent("n2", Optional.empty()));
    }

    @Override
    public List<NodeAnswer> lastKnown() {
        return nodes();
    }

    @Override
    public Outcome<Unit> transferLeadership(String group, String toNode, Duration deadline) {
        if (!group.equals("g1")) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return switch (toNode) {
            case "n1" -> Outcome.OK;
            case "n2" -> Outcome.refused(Fault.ACTION_PROHIBITED);
            default -> Outcome.refused(Fault.ARGUMENTS_BAD);
        };
    }

    @Override
    public DrainAnswer drain(String node, boolean draining, Duration deadline) {
        return switch (node) {
            case "n1" -> new DrainAnswer.Done();
            case "n2" -> new DrainAnswer.Failed(Fault.DEVICE_ERROR);
            case "n3" -> new DrainAnswer.Refused("draining n3 leaves 1 of 3 voters, but 2 are needed: n2 is draining");
            default -> new DrainAnswer.NoSuchNode();
        };
    }

    @Override
    public MembersAnswer addNode(NewNode node, Duration deadline) {
        return node.name().equals("n4")
                ? MembersAnswer.agreed("n4 is being added")
                : MembersAnswer.unavailable("no leader of meta is known");
    }

    @Override
    public MembersAnswer removeNode(String node, boolean force, Duration deadline) {
        return force
                ? MembersAnswer.agreed(node + " leaves")
                : MembersAnswer.refused("removing n2 leaves 2 voters; both must be up");
    }

    @Override
    public TokenSlots tokenSlots(long deadlineNanos) {
        TokenSlots slots = real.tokenSlots(deadlineNanos);
        return isLeaderless(LEADERLESS)
                ? new TokenSlots(
                        slots.found().stream().filter(it -> !isLeaderless(it)).toList(), List.of(LEADERLESS))
                : slots;
    }

    @Override
    public Outcome<TokenDescription> token(SlotId slot, long deadlineNanos) {
        return isLeaderless(slot) ? Outcome.refused(Fault.DEVICE_ERROR) : real.token(slot, deadlineNanos);
    }

    @Override
    public Outcome<Page<ApplicationView>> applications(
            SlotId slot, Optional<ApplicationId> after, int limit, long deadlineNanos) {
        return real.applications(slot, after, limit, deadlineNanos);
    }

    @Override
    public Outcome<Page<SessionEntry>> sessions(
            SlotId slot, Optional<ApplicationId> application, SessionHandle after, int limit, long deadlineNanos) {
        return real.sessions(slot, application, after, limit, deadlineNanos);
    }

    @Override
    public Outcome<Unit> evictApplication(SlotId slot, ApplicationId application, RequestId by, long deadlineNanos) {
        return real.evictApplication(slot, application, by, deadlineNanos);
    }

    @Override
    public Outcome<Unit> evictSession(SessionHandle session, RequestId by, long deadlineNanos) {
        return real.evictSession(session, by, deadlineNanos);
    }

    @Override
    public Outcome<Unit> unlockPin(SlotId slot, io.craton.hsm.core.id.Role role, RequestId by, long deadlineNanos) {
        return real.unlockPin(slot, role, by, deadlineNanos);
    }

    @Override
    public Outcome<Unit> blankToken(SlotId slot, String serial, RequestId by, long deadlineNanos) {
        return real.blankToken(slot, serial, by, deadlineNanos);
    }

    @Override
    public TokenManager tokenManager() {
        TokenManager tokens = real.tokenManager();
        return new TokenManager() {

            @Override
            public Outcome<TokenDetails> inspect(SlotId slot, long deadlineNanos) {
                return isLeaderless(slot) ? Outcome.refused(Fault.DEVICE_ERROR) : tokens.inspect(slot, deadlineNanos);
            }

            @Override
            public Outcome<Unit> create(SlotId slot, NewToken token, RequestId by, long deadlineNanos) {
                Outcome<Unit> created = tokens.create(slot, token, by, deadlineNanos);
                return losesAnswers ? Outcome.refused(Fault.DEVICE_ERROR) : created;
            }

            @Override
            public Outcome<Unit> configure(SlotId slot, TokenCommand.ConfigureToken settings, long deadlineNanos) {
                return tokens.configure(slot, settings, deadlineNanos);
            }

            @Override
            public Outcome<Unit> changeDeletion(SlotId slot, TokenCommand.OfDeletion command, long deadlineNanos) {
                return tokens.changeDeletion(slot, command, deadlineNanos);
            }

            @Override
            public Outcome<Unit> setUnattended(
                    SlotId slot, UserPinProof proof, boolean isUnattended, long deadlineNanos) {
                return tokens.setUnattended(slot, proof, isUnattended, deadlineNanos);
            }

            @Override
            public Outcome<Unit> setApplicationPin(
                    SlotId slot,
                    UserPinProof proof,
                    OwnerId owner,
                    String application,
                    Secret pin,
                    long deadlineNanos) {
                return tokens.setApplicationPin(slot, proof, owner, application, pin, deadlineNanos);
            }

            @Override
            public Outcome<Unit> restrict(
                    SlotId slot, UnattendedChange.Restriction change, RequestId by, long deadlineNanos) {
                return tokens.restrict(slot, change, by, deadlineNanos);
            }
        };
    }

    private boolean isLeaderless(SlotId slot) {
        return !allSlotsAnswer && slot.equals(LEADERLESS);
    }

    @Override
    public Map<SessionHandle, Boolean> indicators(List<SessionHandle> sessions) {
        return Map.of();
    }

    @Override
    public Map<String, String> hosts() {
        return Map.of("n1", "192.0.2.11");
    }
}
