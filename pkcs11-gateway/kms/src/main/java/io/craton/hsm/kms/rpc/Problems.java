package io.craton.hsm.kms.rpc;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.kms.rpc.v1.Problem;

/** Problem documents (RFC 9457), with the types and statuses of the admin API. */
final class Problems {
    static final String CONTENT_TYPE = "application/problem+json";

    private Problems() {}

    static Problem of(Refusal refusal) {
        Problem.Builder problem = Problem.newBuilder()
                .setType(refusal.kind().urn())
                .setTitle(refusal.kind().title())
                .setStatus(refusal.kind().httpStatus())
                .setDetail(FaultText.of(refusal));
        refusal.fault().ifPresent(fault -> problem.setFault(fault.name()));
        return problem.build();
    }
}
