package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.TokenPolicyProto;
import io.craton.hsm.core.object.rules.TokenPolicy;

/** The stored form of a token's policy. */
final class PolicyRecords {
    private PolicyRecords() {}

    static TokenPolicyProto write(TokenPolicy policy) {
        return TokenPolicyProto.newBuilder()
                .setKeyPolicy(policy.keyPolicy().word())
                .addAllExemptions(policy.exemptionWords())
                .build();
    }

    static TokenPolicy read(TokenPolicyProto proto) {
        Check.known(proto);
        return TokenPolicy.named(proto.getKeyPolicy(), proto.getExemptionsList())
                .filter(policy -> write(policy).equals(proto))
                .orElseThrow(() -> new CorruptRecordException("invalid token policy"));
    }
}
