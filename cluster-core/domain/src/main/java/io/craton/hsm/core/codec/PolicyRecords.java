package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.TokenPolicyProto;
import io.craton.hsm.core.object.rules.TokenPolicy;

/** The stored form of a token's policy. */
final class PolicyRecords {
    private PolicyRecords() {}

    static TokenPolicyProto write(TokenPolicy policy) {
        TokenPolicyProto.Builder proto = TokenPolicyProto.newBuilder()
                .setKeyPolicy(policy.keyPolicy().word())
                .addAllExemptions(policy.exemptionWords());
        boolean isDefault = policy.keepDeletedDays() == TokenPolicy.DEFAULT_KEEP_DELETED_DAYS;
        return (isDefault ? proto : proto.setKeepDeletedDays(policy.keepDeletedDays())).build();
    }

    static TokenPolicy read(TokenPolicyProto proto) {
        Check.known(proto);
        int days = proto.hasKeepDeletedDays()
                ? (int) Check.within(0, TokenPolicy.MAX_KEEP_DELETED_DAYS, proto.getKeepDeletedDays(), "days")
                : TokenPolicy.DEFAULT_KEEP_DELETED_DAYS;
        return TokenPolicy.named(proto.getKeyPolicy(), proto.getExemptionsList())
                .map(it -> new TokenPolicy(it.keyPolicy(), it.exemptions(), days))
                .filter(policy -> write(policy).equals(proto))
                .orElseThrow(() -> new CorruptRecordException("invalid token policy"));
    }
}
