package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.pcollections.PSortedMap;

/**
 * The state machine for changes that need approval. It is a pure function: the same state and command produce the same
 * events.
 */
public final class ApprovalMachine {
    private ApprovalMachine() {}

    /** Decides {@code command}. The state changes only through the returned events. */
    public static CommandResult<ApprovalEvent, Fault> decide(ChangeRequests state, ApprovalCommand command) {
        return switch (command) {
            case ApprovalCommand.Ask it -> ask(state, it);
            case ApprovalCommand.Approve it -> open(state, it.id(), it.atMillis(), request -> approve(request, it));
            case ApprovalCommand.Deny it ->
                open(state, it.id(), it.atMillis(), _ -> to(it.id(), new Progress.Denied(it.by(), it.atMillis())));
            case ApprovalCommand.Begin it ->
                open(
                        state,
                        it.id(),
                        it.atMillis(),
                        request -> request.isApproved() && request.access().isEmpty()
                                ? to(it.id(), new Progress.Begun(it.run(), it.atMillis()))
                                : CommandResult.refused(Fault.NOT_APPROVED));
            case ApprovalCommand.Use it
            when isRepeated(state, it) ->
                CommandResult.accepted(noted(it, it.use().orElseThrow(), true));
            case ApprovalCommand.Use it -> open(state, it.id(), it.atMillis(), request -> use(state, request, it));
            case ApprovalCommand.Witness it -> witness(state, it.running());
            case ApprovalCommand.Finish it -> finish(state, it);
            case ApprovalCommand.Disown it -> disown(state, it.token());
            case ApprovalCommand.Sweep it -> sweep(state, it.atMillis());
        };
    }

    /** The state after {@code event}. Never fails, because a persisted event must always apply. */
    public static ChangeRequests evolve(ChangeRequests state, ApprovalEvent event) {
        PSortedMap<String, ChangeRequest> all = state.all();
        return switch (event) {
            case ApprovalEvent.ApprovalRequested it -> state.with(all.plus(it.id(), it.request()));
            case ApprovalEvent.Approved it -> changed(state, it.id(), was -> was.approvedBy(it.by(), it.atMillis()));
            case ApprovalEvent.Progressed it -> changed(state, it.id(), was -> was.with(it.to()));
            case ApprovalEvent.Forgotten it -> state.with(all.minusAll(it.ids()));
            case ApprovalEvent.Used it -> changed(state, it.id(), ChangeRequest::usedOnce);
            case ApprovalEvent.UseNoted it ->
                changed(
                        state,
                        it.id(),
                        was -> was.withUses(
                                uses -> it.isRepeated() ? uses.withRepetition(it.use()) : uses.with(it.use())));
            case ApprovalEvent.Witnessed it -> new ChangeRequests(all, it.runs());
        };
    }

    private static ChangeRequests changed(
            ChangeRequests state, String id, Function<ChangeRequest, ChangeRequest> change) {
        return state.find(id)
                .map(request -> state.with(state.all().plus(id, change.apply(request))))
                .orElse(state);
    }

    private static CommandResult<ApprovalEvent, Fault> to(String id, Progress progress) {
        return CommandResult.accepted(new ApprovalEvent.Progressed(id, progress));
    }

    private static CommandResult<ApprovalEvent, Fault> open(
            ChangeRequests state,
            String id,
            long atMillis,
            Function<ChangeRequest, CommandResult<ApprovalEvent, Fault>> next) {
        Optional<ChangeRequest> request = state.find(id);
        if (request.isEmpty()) {
            return CommandResult.refused(Fault.UNKNOWN);
        }
        return request.get().isOpen(atMillis) ? next.apply(request.get()) : CommandResult.refused(Fault.ENDED);
    }

    private static CommandResult<ApprovalEvent, Fault> ask(ChangeRequests state, ApprovalCommand.Ask it) {
        ChangeRequest wanted = it.request();
        Optional<AccessRequest> access = wanted.access().map(ChangeRequest.Access::request);
        if (state.find(it.id()).isPresent()
                || access.flatMap(use -> state.insteadOf(use, wanted.needed(), wanted.askedMillis()))
                        .isPresent()) {
            return CommandResult.refused(Fault.DUPLICATE);
        }
        Map<String, ChangeRequest> ofKind = new TreeMap<>(state.all());
        ofKind.values().removeIf(request -> request.access().isPresent() != access.isPresent());
        long own = ofKind.values().stream()
                .filter(request ->
                        countedFor(request).equals(countedFor(wanted)) && request.isOpen(wanted.askedMillis()))
                .count();
        if (own >= wanted.subject().maxOpen()) {
            return CommandResult.refused(Fault.FULL);
        }
        ApprovalEvent asked = new ApprovalEvent.ApprovalRequested(it.id(), wanted);
        if (ofKind.size() < wanted.subject().maxKept()) {
            return CommandResult.accepted(asked);
        }
        return oldestEnded(ofKind)
                .<CommandResult<ApprovalEvent, Fault>>map(
                        ended -> CommandResult.accepted(new ApprovalEvent.Forgotten(List.of(ended)), asked))
                .orElseGet(() -> CommandResult.refused(Fault.FULL));
    }

    /** The application or operator whose limit a request counts against. */
    private static String countedFor(ChangeRequest request) {
        return request.access()
                .map(it -> it.request().application())
                .orElse(request.requester().toString());
    }

    private static CommandResult<ApprovalEvent, Fault> use(
            ChangeRequests state, ChangeRequest request, ApprovalCommand.Use it) {
        if (!request.isRight(it.atMillis())) {
            return CommandResult.refused(Fault.NOT_APPROVED);
        }
        if (!state.witnesses().contains(it.run())) {
            return CommandResult.refused(Fault.NO_WITNESS);
        }
        List<ApprovalEvent> events = new ArrayList<>(List.of(new ApprovalEvent.Used(it.id())));
        it.use().ifPresent(use -> events.add(noted(it, use, false)));
        if (request.access().orElseThrow().usesLeft() <= 1) {
            events.add(new ApprovalEvent.Progressed(it.id(), new Progress.CarriedOut(it.id(), it.atMillis())));
        }
        return new CommandResult.Accepted<>(events);
    }

    private static boolean isRepeated(ChangeRequests state, ApprovalCommand.Use it) {
        return state.witnesses().contains(it.run())
                && it.use()
                        .flatMap(use -> state.find(it.id()).filter(right -> right.mayBeRepeatedBy(use, it.atMillis())))
                        .isPresent();
    }

    private static ApprovalEvent noted(ApprovalCommand.Use command, UseId use, boolean isRepeated) {
        if (use.input().isEmpty()) {
            throw new IllegalArgumentException("a use is committed with its input");
        }
        return new ApprovalEvent.UseNoted(command.id(), new RecentUses.Use(use, command.atMillis()), isRepeated);
    }

    private static CommandResult<ApprovalEvent, Fault> witness(ChangeRequests state, List<Long> running) {
        List<ApprovalEvent> events = new ArrayList<>();
        if (Collections.disjoint(state.witnesses(), running)) {
            state.all().forEach((id, request) -> {
                if (request.access().isPresent() && request.isApproved() && request.progress() == Progress.Open.OPEN) {
                    events.add(new ApprovalEvent.Progressed(id, Progress.Expired.EXPIRED));
                }
            });
        }
        if (!state.witnesses().containsAll(running)) {
            events.add(new ApprovalEvent.Witnessed(running));
        }
        return new CommandResult.Accepted<>(events);
    }

    /** A request that is being executed has not ended: its executor still has to report the result. */
    private static Optional<String> oldestEnded(Map<String, ChangeRequest> requests) {
        return requests.entrySet().stream()
                .filter(entry -> switch (entry.getValue().progress()) {
                    case Progress.Open _, Progress.Begun _ -> false;
                    case Progress.Denied _, Progress.Expired _, Progress.CarriedOut _ -> true;
                })
                .min(Comparator.comparingLong(entry -> entry.getValue().askedMillis()))
                .map(Map.Entry::getKey);
    }

    /** A repeated approval, or an approval beyond the required number, changes nothing. */
    private static CommandResult<ApprovalEvent, Fault> approve(ChangeRequest request, ApprovalCommand.Approve it) {
        if (request.isRequestedBy(it.by())) {
            return CommandResult.refused(Fault.OWN_REQUEST);
        }
        return request.isApproved() || request.isApprovedBy(it.by())
                ? CommandResult.accepted()
                : CommandResult.accepted(new ApprovalEvent.Approved(it.id(), it.by(), it.atMillis()));
    }

    private static CommandResult<ApprovalEvent, Fault> finish(ChangeRequests state, ApprovalCommand.Finish it) {
        boolean isItsOwn = state.find(it.id())
                .filter(request -> request.progress() instanceof Progress.Begun begun
                        && begun.run().equals(it.run()))
                .isPresent();
        if (!isItsOwn) {
            return CommandResult.accepted();
        }
        return to(it.id(), it.done() ? new Progress.CarriedOut(it.run(), it.atMillis()) : Progress.Open.OPEN);
    }

    private static CommandResult<ApprovalEvent, Fault> disown(ChangeRequests state, SlotId token) {
        List<ApprovalEvent> events = new ArrayList<>();
        state.all().forEach((id, request) -> {
            ChangeText text = ChangeText.parse(request.text());
            if (text.tokens().has(token) && !text.tokens().isAll()) {
                ChangeText wider = new ChangeText(text.request(), text.description(), text.basis(), SlotSet.ALL);
                events.add(new ApprovalEvent.ApprovalRequested(id, request.with(wider)));
            }
        });
        return new CommandResult.Accepted<>(events);
    }

    private static CommandResult<ApprovalEvent, Fault> sweep(ChangeRequests state, long atMillis) {
        List<ApprovalEvent> events = new ArrayList<>();
        List<String> forgotten = new ArrayList<>();
        state.all().forEach((id, request) -> {
            if (request.progress() == Progress.Open.OPEN && !request.isOpen(atMillis)) {
                events.add(new ApprovalEvent.Progressed(id, Progress.Expired.EXPIRED));
            } else if (atMillis - request.askedMillis() >= ApprovalLimits.KEPT_MILLIS) {
                forgotten.add(id);
            }
        });
        if (!forgotten.isEmpty()) {
            events.add(new ApprovalEvent.Forgotten(forgotten));
        }
        return new CommandResult.Accepted<>(events);
    }
}
