package io.craton.hsm.ops.api;

import io.craton.hsm.actors.HsmRequest;
import io.craton.hsm.actors.HsmService;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.TokenDescription;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.ops.api.Route.Done;
import io.craton.hsm.ops.api.Route.Nothing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Slots and tokens. */
final class SlotResource {
    private static final int MAX_LABEL_BYTES = 32;

    /** The total time allowed for listing all slots. */
    private static final long SLOT_NANOS = 3_000_000_000L;

    record Slots(List<SlotView> slots) {}

    record InitRequest(String label, Pin soPin) {}

    record UserPinRequest(Pin soPin, Pin newPin) {}

    private final NodeAccess access;

    SlotResource(NodeAccess access) {
        this.access = access;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.TOKEN_LIST, Nothing.class, Slots.class, this::all),
                new Route<>(
                        AdminOperation.TOKEN_SHOW,
                        Nothing.class,
                        SlotView.class,
                        call -> inSlot(call, slot -> ServingNode.admin(access, admin -> one(admin, slot, call)))),
                new Route<>(
                                AdminOperation.TOKEN_INIT,
                                InitRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> ServingNode.hsm(access, hsm -> init(hsm, slot, call))))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Initialise " + token.name() + " with the label "
                                        + ChangeSummary.quote(call.request().label()) + ": " + token.loss())),
                new Route<>(
                                AdminOperation.PIN_RESET,
                                UserPinRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> ServingNode.hsm(access, hsm -> userPin(hsm, slot, call))))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Set a new user PIN for " + token.name()
                                        + ": the current user PIN stops working")));
    }

    static <Q, R> RouteResult<R> inSlot(ApiCall<Q> call, Function<SlotId, RouteResult<R>> next) {
        return Parameters.slot(call.parameter("slot")).map(next).orElseGet(() -> Parameters.noSuch("slot"));
    }

    private static RouteResult<SlotView> one(AdminService admin, SlotId slot, ApiCall<Nothing> call) {
        return RouteResult.of(admin.token(slot, call.deadlineNanos()), SlotView::of);
    }

    /** Queries all slots in parallel, so that unresponsive leaders cost only one timeout. */
    private RouteResult<Slots> all(ApiCall<Nothing> call) {
        Optional<AdminService> admin = access.admin();
        Optional<HsmService> hsm = access.hsm();
        if (admin.isEmpty() || hsm.isEmpty()) {
            return ServingNode.unavailable();
        }
        long deadline = Math.min(call.deadlineNanos(), System.nanoTime() + SLOT_NANOS);
        List<Future<SlotView>> responses = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < hsm.get().slots(); i++) {
                SlotId slot = new SlotId(i);
                Callable<SlotView> query = () -> switch (admin.get().token(slot, deadline)) {
                    case Outcome.Done<TokenDescription>(var token) -> SlotView.of(token);
                    case Outcome.Refused<TokenDescription> _ -> SlotView.silent(slot.value());
                };
                responses.add(threads.submit(query));
            }
        }
        return RouteResult.of(
                new Slots(responses.stream().map(SlotResource::result).toList()));
    }

    private static SlotView result(Future<SlotView> done) {
        try {
            return done.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to query a slot", e.getCause());
        }
    }

    private RouteResult<Done> init(HsmService hsm, SlotId slot, ApiCall<InitRequest> call) {
        String label = call.request().label();
        if (label.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The label must not exceed " + MAX_LABEL_BYTES + " bytes.");
        }
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Secret soPin = call.request().soPin().into(hsm.secrets());
        Outcome<Outcome.Unit> done =
                hsm.ask(caller.next(call.deadlineNanos()), new HsmRequest.InitToken(slot, soPin, label));
        if (done instanceof Outcome.Refused<Outcome.Unit>(Fault fault)) {
            // The token keeps state for an application that tried a PIN until the application leaves.
            caller.leave(access, slot, call.deadlineNanos());
            return new RouteResult.Refused<>(Problem.of(fault, initDetail(fault)));
        }
        return RouteResult.of(Done.DONE);
    }

    private static String initDetail(Fault fault) {
        return switch (fault) {
            case SESSION_EXISTS -> "Applications have sessions open with this token; close or evict them first.";
            case PIN_INCORRECT -> "The token is already initialised, and the SO PIN is incorrect.";
            default -> "The token returned " + fault + ".";
        };
    }

    private RouteResult<Done> userPin(HsmService hsm, SlotId slot, ApiCall<UserPinRequest> call) {
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Outcome<SessionHandle> opened =
                hsm.ask(caller.next(call.deadlineNanos()), new HsmRequest.OpenSession(slot, true));
        try {
            Outcome<Outcome.Unit> done = opened.flatMap(session -> hsm.ask(
                            caller.next(call.deadlineNanos()),
                            new HsmRequest.Login(
                                    session,
                                    Role.SECURITY_OFFICER,
                                    call.request().soPin().into(hsm.secrets())))
                    .flatMap(_ -> hsm.ask(
                            caller.next(call.deadlineNanos()),
                            new HsmRequest.InitPin(
                                    session, call.request().newPin().into(hsm.secrets())))));
            return RouteResult.of(done, _ -> Done.DONE);
        } finally {
            if (opened.isDone()) {
                caller.leave(access, slot, call.deadlineNanos());
            }
        }
    }
}
