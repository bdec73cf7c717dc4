package io.craton.hsm.ops.route.application;

import static io.craton.hsm.ops.route.token.SlotResource.inSlot;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.application.ProcessEviction.Evicted;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applications that use a token, and their sessions. */
public final class ApplicationResource {
    record PageRequest(@Nullable String cursor, @Nullable Integer limit) {}

    record SessionPageRequest(
            @Nullable String application,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param next the cursor of the next page; absent on the last */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Applications(
            List<Application> applications, @Nullable String next) {}

    /**
     * @param application the ID of the process
     * @param name the name of its application or operator; absent if no answering node knows it
     * @param source its address or local user; absent if no answering node knows it
     * @param login {@code user} or {@code security-officer}; absent if the application is not logged in
     * @param nodes the nodes that it is connected to
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Application(
            String application,
            @Nullable String name,
            @Nullable String source,
            @Nullable String login,
            List<String> nodes,
            int sessions,
            int readWriteSessions) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sessions(List<Session> sessions, @Nullable String next) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Session(
            String session,
            String application,
            @Nullable String name,
            @Nullable String source,
            boolean readWrite) {}

    private final NodeAccess access;

    public ApplicationResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.APPLICATION_LIST,
                        PageRequest.class,
                        Applications.class,
                        call -> inSlot(call, slot -> ServingNode.admin(access, admin -> list(admin, slot, call)))),
                new Route<>(
                                AdminOperation.APPLICATION_EVICT,
                                Nothing.class,
                                Evicted.class,
                                call -> eviction(call, eviction -> ServingNode.hsm(access, eviction::evict)))
                        .describedBy(call -> eviction(
                                call,
                                eviction -> TokenWords.describe(
                                        access,
                                        call,
                                        token -> "Close all sessions of " + eviction.target() + " with " + token.name()
                                                + " and log it out"))),
                new Route<>(
                        AdminOperation.SESSION_LIST,
                        SessionPageRequest.class,
                        Sessions.class,
                        call -> inSlot(call, slot -> ServingNode.admin(access, admin -> sessions(admin, slot, call)))),
                new Route<>(AdminOperation.SESSION_CLOSE, Nothing.class, Evicted.class, this::close)
                        .describedBy(this::describeClosing));
    }

    /** The names of those processes that an answering node knows. Blocks. */
    static Map<ApplicationId, Caller> names(NodeAccess access, List<ApplicationId> processes) {
        Map<ApplicationId, Caller> names =
                new HashMap<>(access.audit().cluster().names(processes));
        if (!names.keySet().containsAll(processes)) {
            // The only node that saw a process may have failed. The ID still shows a registered application.
            Map<OwnerId, Caller> owners = access.applications().stream()
                    .flatMap(service -> service.current().applications().stream())
                    .map(it -> new Peer.Named(it.name(), "", it.generation()))
                    .collect(Collectors.toMap(Peer::owner, Peer::caller, (first, _) -> first));
            processes.forEach(process -> names.computeIfAbsent(process, _ -> owners.get(process.owner())));
        }
        return names;
    }

    private static @Nullable String part(@Nullable Caller caller, Function<Caller, String> part) {
        return Optional.ofNullable(caller)
                .map(part)
                .filter(text -> !text.isEmpty())
                .orElse(null);
    }

    private <R> RouteResult<R> eviction(ApiCall<Nothing> call, Function<ProcessEviction, RouteResult<R>> next) {
        return inSlot(
                call,
                slot -> ServingNode.admin(access, admin -> next.apply(new ProcessEviction(access, admin, slot, call))));
    }

    private <R> RouteResult<R> ofSession(
            ApiCall<Nothing> call, BiFunction<ProcessEviction, SessionHandle, RouteResult<R>> next) {
        return inSlot(
                call,
                slot -> Parameters.session(call.parameter("session"))
                        .filter(handle -> handle.slot().equals(slot))
                        .map(session -> eviction(call, eviction -> next.apply(eviction, session)))
                        .orElseGet(() -> Parameters.noSuch("session")));
    }

    private RouteResult<Evicted> close(ApiCall<Nothing> call) {
        return ofSession(call, (eviction, session) -> ServingNode.hsm(access, hsm -> eviction.close(hsm, session)));
    }

    private RouteResult<ChangeSummary> describeClosing(ApiCall<Nothing> call) {
        return ofSession(
                call,
                (eviction, session) -> TokenWords.describe(
                        access,
                        call,
                        token -> "Close session " + ChangeSummary.quote(call.parameter("session"))
                                + eviction.owner(session) + " of " + token.name() + ": destroys its session objects"));
    }

    static @Nullable String label(Optional<Role> login) {
        return login.map(role -> switch (role) {
                    case USER -> "user";
                    case SECURITY_OFFICER -> "security-officer";
                })
                .orElse(null);
    }

    private RouteResult<Applications> list(AdminService admin, SlotId slot, ApiCall<PageRequest> call) {
        Optional<Optional<ApplicationId>> after = Cursor.position(
                call.request().cursor(),
                Optional.empty(),
                text -> Optional.of(Parameters.application(text).orElseThrow(IllegalArgumentException::new)));
        Optional<Integer> limit = Cursor.limit(call.request().limit());
        if (after.isEmpty() || limit.isEmpty()) {
            return Cursor.refused();
        }
        return RouteResult.of(
                admin.applications(slot, after.get(), limit.get(), call.deadlineNanos()), this::applications);
    }

    private Applications applications(Page<ApplicationView> page) {
        Map<ApplicationId, Caller> names = names(
                access,
                page.entries().stream().map(ApplicationView::application).toList());
        return new Applications(
                page.entries().stream()
                        .map(it -> new Application(
                                it.application().toString(),
                                part(names.get(it.application()), Caller::name),
                                part(names.get(it.application()), Caller::source),
                                label(it.login()),
                                it.nodes(),
                                it.sessions(),
                                it.readWriteSessions()))
                        .toList(),
                page.isLast() || page.entries().isEmpty()
                        ? null
                        : Cursor.of(page.entries().getLast().application().toString()));
    }

    private RouteResult<Sessions> sessions(AdminService admin, SlotId slot, ApiCall<SessionPageRequest> call) {
        Optional<SessionHandle> after = Cursor.position(
                call.request().cursor(),
                new SessionHandle(0),
                text -> Parameters.session(text).orElseThrow(IllegalArgumentException::new));
        Optional<Integer> limit = Cursor.limit(call.request().limit());
        if (after.isEmpty() || limit.isEmpty()) {
            return Cursor.refused();
        }
        Optional<ApplicationId> application = Optional.empty();
        if (call.request().application() != null) {
            application = Parameters.application(call.request().application());
            if (application.isEmpty()) {
                return Parameters.noSuch("application");
            }
        }
        return RouteResult.of(
                admin.sessions(slot, application, after.get(), limit.get(), call.deadlineNanos()), this::sessions);
    }

    private Sessions sessions(Page<SessionEntry> page) {
        Map<ApplicationId, Caller> names = names(
                access, page.entries().stream().map(SessionEntry::application).toList());
        return new Sessions(
                page.entries().stream()
                        .map(it -> new Session(
                                Long.toUnsignedString(it.session().value()),
                                it.application().toString(),
                                part(names.get(it.application()), Caller::name),
                                part(names.get(it.application()), Caller::source),
                                it.readWrite()))
                        .toList(),
                page.isLast() || page.entries().isEmpty()
                        ? null
                        : Cursor.of(Long.toUnsignedString(
                                page.entries().getLast().session().value())));
    }
}
