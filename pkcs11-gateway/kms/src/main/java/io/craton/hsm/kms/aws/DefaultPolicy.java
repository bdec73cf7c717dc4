package io.craton.hsm.kms.aws;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The only key policy. It leaves access to the account, which here means to the grants of applications. */
final class DefaultPolicy {
    static final String ADVICE = " An operator controls access with \"craton-admin application grant\".";

    private static final String NAME = "default";
    private static final String TEXT = """
            {"Version":"2012-10-17","Id":"key-default-1","Statement":[{"Sid":"Enable IAM User Permissions",\
            "Effect":"Allow","Principal":{"AWS":"arn:aws:iam::%s:root"},"Action":"kms:*","Resource":"*"}]}\
            """.formatted(AwsCall.ACCOUNT);

    record Get(@Required String keyId, @Nullable String policyName) implements AwsMessage {}

    private record Policy(String policy, String policyName) implements AwsMessage {}

    private record Listed(List<String> policyNames, boolean truncated) implements AwsMessage {}

    private DefaultPolicy() {}

    static AwsMessage get(AwsCall call, Get request) {
        call.managed(request.keyId());
        if (!Objects.requireNonNullElse(request.policyName(), NAME).equals(NAME)) {
            throw AwsError.NOT_FOUND.because("A key has only the policy " + NAME + ".");
        }
        return new Policy(TEXT, NAME);
    }

    static AwsMessage list(AwsCall call, Page.OfKey request) {
        call.managed(request.keyId());
        return new Listed(Page.of(List.of(NAME), request).items(), false);
    }
}
