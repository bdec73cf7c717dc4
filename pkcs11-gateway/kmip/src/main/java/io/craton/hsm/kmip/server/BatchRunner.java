package io.craton.hsm.kmip.server;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;

/** Carries out single items of a batch, each with an audit record of its own. Not thread-safe. */
record BatchRunner(KmipCall call, KmsAccess access, Operations operations, Response response) {
    /**
     * Adds the result to the response.
     *
     * @param endNanos no operation begins after this
     * @throws KmipError or a Refusal, which the caller adds instead
     */
    void run(Ttlv item, EarlierResults earlier, long endNanos) {
        if (System.nanoTime() - endNanos > 0) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "The batch has run out of time before this operation.");
        }
        KmsRequest.reserveResult(response.bytes());
        IndicatorMark mark = new IndicatorMark();
        Ttlv result = access.audited(trace(), () -> mark.collect(() -> carryOut(earlier, item)), response::wipeOnClose);
        response.succeed(item, result, mark.isApproved());
        earlier.succeeded(item.get(Tag.OPERATION), result);
    }

    /** For work of the batch as a whole, which the audit log shows under this name. */
    void audited(String name, Runnable work) {
        var _ = access.audited(
                trace(),
                () -> {
                    RequestTrace.noteCall(name);
                    work.run();
                    return name;
                },
                _ -> {});
    }

    private Ttlv carryOut(EarlierResults earlier, Ttlv item) {
        Ttlv operation = item.get(Tag.OPERATION);
        RequestTrace.noteCall(operation.valueName());
        try {
            return Tag.RESPONSE_PAYLOAD.of(operations
                    .handler(operation, call.version())
                    .handle(call, earlier.resolved(item.get(Tag.REQUEST_PAYLOAD))));
        } catch (KmipError error) {
            RequestTrace.noteFailure(error.reason().name());
            throw error;
        }
    }

    private RequestTrace trace() {
        RequestTrace trace = new RequestTrace(ApplicationInterface.KMIP.text());
        trace.madeBy(
                call.application().peer().caller(),
                call.application().credential(),
                call.application().subject());
        return trace;
    }
}
