package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.application.SessionApi;
import io.craton.hsm.ops.api.application.SessionApi.ClientProcess;
import io.craton.hsm.ops.api.application.SessionApi.Evicted;
import io.craton.hsm.ops.api.application.SessionApi.Processes;
import io.craton.hsm.ops.api.application.SessionApi.Session;
import io.craton.hsm.ops.api.application.SessionApi.SessionPageRequest;
import io.craton.hsm.ops.api.application.SessionApi.Sessions;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.token.TokenWording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applications that use a token, and their sessions. */
public final class ApplicationResource {

    private final NodeAccess access;

    public ApplicationResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                        SessionApi.PROCESSES,
                        call -> list(Parameters.slot(call), access.serving().admin(), call)),
                Route.of(
                                SessionApi.EVICT,
                                call -> eviction(call).evict(access.serving().hsm()))
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Close all sessions of "
                                        + eviction(call).target() + " with " + token.name() + " and log it out")),
                Route.of(
                        SessionApi.LIST,
                        call -> sessions(Parameters.slot(call), access.serving().admin(), call)),
                Route.of(SessionApi.CLOSE, this::close).describedBy(this::describeClosing));
    }

    /** The names of those processes that an answering node knows. Blocks. */
    static Map<ApplicationId, Caller> names(NodeAccess access, List<ApplicationId> processes) {
        Map<ApplicationId, Caller> names =
                new HashMap<>(access.local().audit().cluster().names(processes));
        if (!names.keySet().containsAll(processes)) {
            // The only node that saw a process may have failed. The ID still shows a registered application.
            Map<OwnerId, Caller> owners = access.ifServing(ServingServices::applications).stream()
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

    private ProcessEviction eviction(ApiCall<Empty> call) {
        SlotId slot = Parameters.slot(call);
        return new ProcessEviction(access, access.serving().admin(), slot, call);
    }

    private static SessionHandle session(ApiCall<Empty> call) {
        SlotId slot = Parameters.slot(call);
        return Parameters.session(call.parameter("session"))
                .filter(handle -> handle.slot().equals(slot))
                .orElseThrow(() -> Parameters.noSuch("session"));
    }

    private Evicted close(ApiCall<Empty> call) {
        SessionHandle session = session(call);
        return eviction(call).close(access.serving().hsm(), session);
    }

    private ChangeSummary describeClosing(ApiCall<Empty> call) {
        SessionHandle session = session(call);
        return TokenWording.describe(
                access,
                call,
                token -> "Close session " + Wording.quote(call.parameter("session"))
                        + eviction(call).owner(session) + " of " + token.name() + ": destroys its session objects");
    }

    static @Nullable String label(Optional<Role> login) {
        return login.map(role -> switch (role) {
                    case USER -> "user";
                    case SECURITY_OFFICER -> "security-officer";
                })
                .orElse(null);
    }

    private Processes list(SlotId slot, AdminService admin, ApiCall<PageRequest> call) {
        Optional<ApplicationId> after = Cursor.<Optional<ApplicationId>>position(
                        call.request().cursor(),
                        Optional.empty(),
                        text -> Optional.of(Parameters.application(text).orElseThrow(IllegalArgumentException::new)))
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(call.request().limit()).orElseThrow(Cursor::invalid);
        return applications(Refusal.valueOf(admin.applications(slot, after, limit, call.deadlineNanos())));
    }

    private Processes applications(Page<ApplicationView> page) {
        Map<ApplicationId, Caller> names = names(
                access,
                page.entries().stream().map(ApplicationView::application).toList());
        return new Processes(
                page.entries().stream()
                        .map(it -> new ClientProcess(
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

    private Sessions sessions(SlotId slot, AdminService admin, ApiCall<SessionPageRequest> call) {
        SessionHandle after = Cursor.position(
                        call.request().cursor(),
                        new SessionHandle(0),
                        text -> Parameters.session(text).orElseThrow(IllegalArgumentException::new))
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(call.request().limit()).orElseThrow(Cursor::invalid);
        Optional<ApplicationId> application = Optional.ofNullable(call.request().application())
                .map(id -> Parameters.application(id).orElseThrow(() -> Parameters.noSuch("application")));
        return sessions(Refusal.valueOf(admin.sessions(slot, application, after, limit, call.deadlineNanos())));
    }

    private Sessions sessions(Page<SessionEntry> page) {
        Map<ApplicationId, Caller> names = names(
                access, page.entries().stream().map(SessionEntry::application).toList());
        Map<SessionHandle, Boolean> indicators = access.serving()
                .admin()
                .indicators(page.entries().stream().map(SessionEntry::session).toList());
        return new Sessions(
                page.entries().stream()
                        .map(it -> new Session(
                                Long.toUnsignedString(it.session().value()),
                                it.application().toString(),
                                part(names.get(it.application()), Caller::name),
                                part(names.get(it.application()), Caller::source),
                                it.readWrite(),
                                indicators.get(it.session())))
                        .toList(),
                page.isLast() || page.entries().isEmpty()
                        ? null
                        : Cursor.of(Long.toUnsignedString(
                                page.entries().getLast().session().value())));
    }
}
