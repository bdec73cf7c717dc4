package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.PageRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the processes that use a token, and on their sessions. Each has the path variable {@code token}. */
public final class SessionApi {
    public static final Endpoint<PageRequest, Processes> PROCESSES =
            new Endpoint<>(AdminOperation.APPLICATION_LIST, PageRequest.class, Processes.class);
    public static final Endpoint<Empty, Evicted> EVICT =
            new Endpoint<>(AdminOperation.APPLICATION_EVICT, Empty.class, Evicted.class);
    public static final Endpoint<SessionPageRequest, Sessions> LIST =
            new Endpoint<>(AdminOperation.SESSION_LIST, SessionPageRequest.class, Sessions.class);
    public static final Endpoint<Empty, Evicted> CLOSE =
            new Endpoint<>(AdminOperation.SESSION_CLOSE, Empty.class, Evicted.class);

    public record SessionPageRequest(
            @Nullable String application,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param next the cursor of the next page; absent on the last */
    public record Processes(
            List<ClientProcess> applications, @Nullable String next) {}

    /**
     * @param application the ID of the process
     * @param name the name of its application or operator; absent if no answering node knows it
     * @param source its address or local user; absent if no answering node knows it
     * @param login {@code user} or {@code security-officer}; absent if the application is not logged in
     * @param nodes the nodes that it is connected to
     */
    public record ClientProcess(
            String application,
            @Nullable String name,
            @Nullable String source,
            @Nullable String login,
            List<String> nodes,
            int sessions,
            int readWriteSessions) {}

    public record Sessions(List<Session> sessions, @Nullable String next) {}

    /** @param fipsApproved whether its last service was approved; absent if none is known, and in standard mode */
    public record Session(
            String session,
            String application,
            @Nullable String name,
            @Nullable String source,
            boolean readWrite,
            @Nullable Boolean fipsApproved) {}

    /**
     * The processes whose sessions were closed.
     *
     * @param name their application or operator; empty if no answering node knows it
     * @param from their addresses or local users
     */
    public record Evicted(String name, String from, int processes) implements AuditedResponse {}

    private SessionApi() {}
}
