package io.craton.hsm.raft.workaround;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Every private field and method of Ratis that the workarounds use. Thread-safe. */
public enum PrivateMember {
    SERVER_PROPERTIES("server.impl.RaftServerImpl", "divisionProperties"),
    SERVER_ROLE("server.impl.RaftServerImpl", "role"),
    SERVER_STATE("server.impl.RaftServerImpl", "state"),
    SERVER_TRANSFERS("server.impl.RaftServerImpl", "transferLeadership"),
    SERVER_BECOME_CANDIDATE("server.impl.RaftServerImpl", "changeToCandidate(boolean)"),
    SERVER_RESTART_TIMER("server.impl.RaftServerImpl", "updateLastRpcTime(UpdateType)"),
    ROLE_LEADER("server.impl.RoleInfo", "getLeaderState()"),
    ROLE_TIMER("server.impl.RoleInfo", "getFollowerState()"),
    TIMER_HAS_EXPIRED("server.impl.FollowerState", "roleChangeChecking(TimeDuration)"),
    TIMER_REASON_VOTE("server.impl.FollowerState$UpdateType", "REQUEST_VOTE"),
    STATE_LOG("server.impl.ServerState", "log"),
    STATE_VOTED_FOR("server.impl.ServerState", "votedFor"),
    STATE_SET_LEADER("server.impl.ServerState", "setLeader(RaftPeerId, Object)"),
    STATE_UPDATER("server.impl.ServerState", "getStateMachineUpdater()"),
    UPDATER_SIGNAL("server.impl.StateMachineUpdater", "awaitForSignal"),
    UPDATER_STATE("server.impl.StateMachineUpdater", "state"),
    UPDATER_FAILED("server.impl.StateMachineUpdater$State", "EXCEPTION"),
    UPDATER_STOP_INDEX("server.impl.StateMachineUpdater", "stopIndex"),
    LEADER_STAGING("server.impl.LeaderStateImpl", "stagingState"),
    LEADER_STAGING_EVENT("server.impl.LeaderStateImpl", "checkStagingEvent"),
    LEADER_EVENTS("server.impl.LeaderStateImpl", "eventQueue"),
    EVENTS_SUBMIT("server.impl.LeaderStateImpl$EventQueue", "submit(StateUpdateEvent)"),
    TRANSFERS_PENDING("server.impl.TransferLeadership", "pending"),
    TRANSFER_REQUEST("server.impl.TransferLeadership$PendingRequest", "request"),
    LOG_STORAGE("server.raftlog.segmented.SegmentedRaftLog", "storage"),
    LOG_EVICTION("server.raftlog.segmented.SegmentedRaftLog", "cacheEviction"),
    PROXIES_PEERS("util.PeerProxyMap", "peers"),
    PEER_CLIENT("util.PeerProxyMap$PeerAndProxy", "proxy"),
    CLIENT_STUB("grpc.server.GrpcServerProtocolClient", "asyncStub"),
    CLIENT_CHANNEL("grpc.server.GrpcServerProtocolClient", "channel"),
    CLIENT_HEARTBEAT_CHANNEL("grpc.server.GrpcServerProtocolClient", "hbChannel");

    private final String declaration;

    /** Null if this version of Ratis does not have it. */
    @SuppressWarnings("ImmutableEnumChecker") // not changed after it was made accessible
    private final @Nullable AccessibleObject member;

    /** @param signature the name of a field, or that of a method with the simple names of its parameter types */
    PrivateMember(String owner, String signature) {
        this.declaration = owner + "." + signature;
        this.member = find("org.apache.ratis." + owner, signature);
    }

    /**
     * Call before a server starts, so that a missing member is not first noticed during a failure.
     *
     * @throws IllegalStateException names a member that this version of Ratis does not have
     */
    public static void requireAll() {
        Arrays.stream(values()).forEach(PrivateMember::require);
    }

    AccessibleObject require() {
        if (member == null) {
            throw new IllegalStateException("unsupported Ratis version: it has no " + declaration);
        }
        return member;
    }

    /** Reads a field that is never null. The owner of a static field is null. */
    Object get(@Nullable Object owner) {
        return Objects.requireNonNull(getOrNull(owner), declaration);
    }

    @Nullable
    Object getOrNull(@Nullable Object owner) {
        try {
            return ((Field) require()).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + declaration + " of Ratis", e);
        }
    }

    void set(Object owner, Object value) {
        try {
            ((Field) require()).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot set " + declaration + " of Ratis", e);
        }
    }

    Object call(Object owner, @Nullable Object... arguments) {
        try {
            return ((Method) require()).invoke(owner, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis failed in " + declaration, e);
        }
    }

    private static @Nullable AccessibleObject find(String owner, String signature) {
        try {
            Class<?> type = Class.forName(owner, false, RaftServer.class.getClassLoader());
            AccessibleObject found =
                    signature.endsWith(")") ? method(type, signature) : type.getDeclaredField(signature);
            found.setAccessible(true);
            return found;
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    private static Method method(Class<?> type, String signature) throws NoSuchMethodException {
        for (Method method : type.getDeclaredMethods()) {
            List<String> parameters = Arrays.stream(method.getParameterTypes())
                    .map(Class::getSimpleName)
                    .toList();
            if (signature.equals(method.getName() + "(" + String.join(", ", parameters) + ")")) {
                return method;
            }
        }
        throw new NoSuchMethodException(signature);
    }
}
