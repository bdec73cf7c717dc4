package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.time.ClusterTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Cluster-wide operations for operators, available on every node. The caller checks permissions first. Methods block
 * until their timeout or deadline (in terms of {@link System#nanoTime}) and return {@link
 * io.craton.hsm.core.fault.Fault#DEVICE_ERROR} if the cluster does not answer. Thread-safe.
 */
public interface AdminService {
    /** This node's name. */
    String self();

    /** All members and this node, by name. A node that does not answer within a second is {@link NodeAnswer.Silent}. */
    List<NodeAnswer> nodes();

    /** The last known state of all nodes, at most a few seconds old. Does not block. */
    List<NodeAnswer> lastKnown();

    /** The host of each member, by name. Does not block. */
    Map<String, String> hosts();

    /**
     * Makes {@code toNode} the leader of {@code group}.
     *
     * @return ARGUMENTS_BAD if there is no such group or node, ACTION_PROHIBITED if the node is draining or does not
     *     answer
     */
    Outcome<Outcome.Unit> transferLeadership(String group, String toNode, Duration deadline);

    /**
     * Makes {@code node} give up all leadership, or accept it again. Draining is refused unless the remaining nodes
     * that answer and are neither draining nor recovering form a majority.
     */
    DrainAnswer drain(String node, boolean draining, Duration deadline);

    /** Starts adding a node, which must already be running. */
    MembersAnswer addNode(NewNode node, Duration deadline);

    /**
     * Starts removing a node, which need not be running.
     *
     * @param force proceed even if the remaining nodes cannot tolerate a failure
     */
    MembersAnswer removeNode(String node, boolean force, Duration deadline);

    /** The slots that may hold a token. Costs one question for each group, and starts no token actor. */
    TokenSlots tokenSlots(long deadlineNanos);

    /** @return SLOT_ID_INVALID if there is no such slot; the same applies to the methods below */
    Outcome<TokenDescription> token(SlotId slot, long deadlineNanos);

    /** Lists at most {@code limit} applications that use the token, in ID order, starting after {@code after}. */
    Outcome<Page<ApplicationView>> applications(
            SlotId slot, Optional<ApplicationId> after, int limit, long deadlineNanos);

    /** Lists at most {@code limit} open sessions of one or all applications, starting after {@code after}. */
    Outcome<Page<SessionEntry>> sessions(
            SlotId slot, Optional<ApplicationId> application, SessionHandle after, int limit, long deadlineNanos);

    /** Whether the last service of each session of a page was approved. Omits those of which no answering node knows one. */
    Map<SessionHandle, Boolean> indicators(List<SessionHandle> sessions);

    /**
     * Closes an application's sessions and ends its login on every node before returning. The application may open new
     * sessions.
     *
     * @param by the requester, recorded with the change
     */
    Outcome<Outcome.Unit> evictApplication(SlotId slot, ApplicationId application, RequestId by, long deadlineNanos);

    /** Who created and used the keys of each token. */
    KeyStatisticsService keyStatistics();

    ClusterTime time();

    /** Closes any application's session, in the same way. */
    Outcome<Outcome.Unit> evictSession(SessionHandle session, RequestId by, long deadlineNanos);

    /**
     * Resets a PIN's failed-attempt counter, which unlocks it. The PIN does not change.
     *
     * @param by the requester, recorded with the change
     */
    Outcome<Outcome.Unit> unlockPin(SlotId slot, Role role, RequestId by, long deadlineNanos);

    /**
     * Destroys a token and its content, so that it can be initialised without its SO PIN.
     *
     * @param serial the expected serial number
     * @return also SESSION_EXISTS, and ARGUMENTS_BAD if the token has another serial number
     */
    Outcome<Outcome.Unit> blankToken(SlotId slot, String serial, RequestId by, long deadlineNanos);

    TokenManager tokenManager();
}
