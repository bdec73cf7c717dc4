package io.craton.hsm.audit;

import static io.craton.hsm.core.audit.AuditAction.detail;

import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CallNames.ValueAccess;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records each request in the audit log as its {@link RequestDescription} says. A call within a {@link RequestTrace}
 * becomes a step of that request's record instead. Thread-safe.
 */
public final class AuditedHsm extends ForwardingHsm {
    private final Recorder recorder;

    public AuditedHsm(HsmService next, Recorder recorder) {
        super(next);
        this.recorder = recorder;
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        RequestDescription description = RequestDescription.of(request);
        Supplier<AuditAction> act = () -> RequestAuditDetails.of(request, description, recorder.names());
        Supplier<Outcome<R>> work = () -> next.ask(call, request);
        return switch (description.recording()) {
            case USE -> recorder.use(call, act, work);
            case QUERY -> recorder.query(call, act, work);
            case READ -> recorder.query(call, act, work).flatMap(result -> revealed(call, request, act, result));
            case LOGIN, OBJECT_CHANGE, CHANGE ->
                recorder.change(call, request, description.recording(), act.get(), work);
        };
    }

    @Override
    public ApplicationTicket admit(Peer peer) {
        ApplicationTicket ticket = next.admit(peer);
        recorder.admitted(ticket.application(), peer);
        return ticket;
    }

    /** Key material and secrets are returned only after the record is written. */
    private <R> Outcome<R> revealed(Call call, HsmRequest<R> request, Supplier<AuditAction> act, R result) {
        if (!(request instanceof HsmRequest.GetAttributes asked && result instanceof List<?> answers)) {
            throw new IllegalStateException("only attributes can be read");
        }
        ValueAccess value = call.names().valueAccess();
        if (value == ValueAccess.NOT_GRANTED) {
            recorder.denied(call, act.get(), Denial.EXPORT_NOT_GRANTED, Fault.ATTRIBUTE_SENSITIVE.name());
        }
        String read = IntStream.range(0, answers.size())
                .filter(i -> answers.get(i) instanceof AttributeAnswer.Material
                        || (answers.get(i) instanceof AttributeAnswer.Value
                                && (asked.readsSecret()
                                        || (value == ValueAccess.STORED_SECRET
                                                && asked.types().get(i) == AttributeType.VALUE))))
                .mapToObj(i -> asked.types().get(i).toString())
                .collect(Collectors.joining(" "));
        if (read.isEmpty() || recorder.reveal(call, act.get().with(List.of(detail("read", read))))) {
            return Outcome.done(result);
        }
        answers.forEach(AuditedHsm::discard);
        return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
    }

    private static void discard(Object unsent) {
        if (unsent instanceof AttributeAnswer.Material(Secret value)) {
            value.close();
        }
    }
}
