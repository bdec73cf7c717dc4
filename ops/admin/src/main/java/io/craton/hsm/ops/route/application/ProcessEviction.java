package io.craton.hsm.ops.route.application;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.Page;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.application.SessionApi.Evicted;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Closes sessions for one request of an operator, and finds out whose they are. Not thread-safe. */
final class ProcessEviction {

    private final NodeAccess access;
    private final AdminService admin;
    private final SlotId slot;
    private final ApiCall<?> call;

    ProcessEviction(NodeAccess access, AdminService admin, SlotId slot, ApiCall<?> call) {
        this.access = access;
        this.admin = admin;
        this.slot = slot;
        this.call = call;
    }

    /** Evicts the process with the ID in the path, or all processes with that name. */
    Evicted evict(HsmService hsm) {
        List<ApplicationId> processes = selected();
        Evicted evicted = describe(processes);
        OperatorApplication operator =
                new OperatorApplication(hsm, call.caller().id());
        for (ApplicationId process : processes) {
            Refusal.valueOf(admin.evictApplication(slot, process, operator.request(), call.deadlineNanos()));
        }
        return evicted;
    }

    Evicted close(HsmService hsm, SessionHandle session) {
        Evicted evicted = describe(ownerOf(session));
        Refusal.valueOf(admin.evictSession(
                session, new OperatorApplication(hsm, call.caller().id()).request(), call.deadlineNanos()));
        return evicted;
    }

    /** Words for approvers, such as {@code application "web"} or {@code process 9c41 of "web"}. */
    String target() {
        String target = call.parameter("application");
        return Parameters.application(target)
                .map(id -> "process " + Wording.quote(target) + owner(List.of(id)))
                .orElseGet(() -> "application " + Wording.quote(target));
    }

    /** Words for approvers that follow a session; empty if its application is not known. */
    String owner(SessionHandle session) {
        return owner(ownerOf(session));
    }

    private String owner(List<ApplicationId> process) {
        return ApplicationResource.names(access, process).values().stream()
                .map(caller -> " (" + Wording.quote(caller.name()) + ")")
                .findFirst()
                .orElse("");
    }

    private List<ApplicationId> ownerOf(SessionHandle session) {
        SessionHandle before = new SessionHandle(session.value() - 1);
        return admin.sessions(slot, Optional.empty(), before, 1, call.deadlineNanos())
                                .map(page -> page.entries().stream()
                                        .filter(entry -> entry.session().equals(session))
                                        .map(entry -> entry.application())
                                        .toList())
                        instanceof Outcome.Done<List<ApplicationId>>(List<ApplicationId> owner)
                ? owner
                : List.of();
    }

    private List<ApplicationId> selected() {
        String target = call.parameter("application");
        Optional<ApplicationId> id = Parameters.application(target);
        if (id.isPresent()) {
            return List.of(id.get());
        }
        List<ApplicationId> all = all();
        Map<ApplicationId, Caller> names = ApplicationResource.names(access, all);
        List<ApplicationId> named = all.stream()
                .filter(it -> names.containsKey(it)
                        && Objects.requireNonNull(names.get(it)).name().equals(target))
                .toList();
        if (named.isEmpty()) {
            throw new Refusal(ProblemKind.NOT_FOUND, "No process with this name or ID uses the token.");
        }
        return named;
    }

    private List<ApplicationId> all() {
        List<ApplicationId> all = new ArrayList<>();
        Page<ApplicationView> page;
        do {
            Optional<ApplicationId> after = all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
            page = Refusal.valueOf(admin.applications(slot, after, Cursor.MAX_LIMIT, call.deadlineNanos()));
            page.entries().forEach(entry -> all.add(entry.application()));
        } while (!page.isLast() && !page.entries().isEmpty());
        return all;
    }

    /** Call before the change, after which the nodes may forget the processes. */
    private Evicted describe(List<ApplicationId> processes) {
        Map<ApplicationId, Caller> names = ApplicationResource.names(access, processes);
        return new Evicted(joined(names, Caller::name), joined(names, Caller::source), processes.size());
    }

    private static String joined(Map<ApplicationId, Caller> names, Function<Caller, String> part) {
        return Printable.shortened(names.values().stream()
                .map(part)
                .filter(text -> !text.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ")));
    }
}
