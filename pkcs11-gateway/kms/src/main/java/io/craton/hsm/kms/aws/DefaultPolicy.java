package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.kms.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The only key policy. It leaves access to the account, which here means to the grants of applications. */
final class DefaultPolicy {
    static final String ADVICE = " An operator controls access with \"craton-admin application grant\".";

    private static final String NAME = "default";
    private static final Set<String> MEMBERS = Set.of("Version", "Id", "Statement");
    private static final String ROOT = "arn:aws:iam::" + AwsCall.ACCOUNT + ":root";
    private static final String TEXT = """
            {"Version":"2012-10-17","Id":"key-default-1","Statement":[{"Sid":"Enable IAM User Permissions",\
            "Effect":"Allow","Principal":{"AWS":"%s"},"Action":"kms:*","Resource":"*"}]}\
            """.formatted(ROOT);

    record Get(@Required String keyId, @Nullable String policyName) implements AwsMessage {}

    record Put(
            @Required String keyId,
            @Nullable String policyName,
            @Required String policy,
            boolean bypassPolicyLockoutSafetyCheck)
            implements AwsMessage {}

    private record Grants(List<String> grants, boolean truncated) implements AwsMessage {}

    private record Policy(String policy, String policyName) implements AwsMessage {}

    private record Listed(List<String> policyNames, boolean truncated) implements AwsMessage {}

    private DefaultPolicy() {}

    static AwsMessage get(AwsCall call, Get request) {
        requireKey(call, request.keyId(), request.policyName());
        return new Policy(TEXT, NAME);
    }

    static void put(AwsCall call, Put request) {
        requireKey(call, request.keyId(), request.policyName());
        require(request.policy());
    }

    private static void requireKey(AwsCall call, String keyId, @Nullable String policyName) {
        call.managed(keyId);
        if (!Objects.requireNonNullElse(policyName, NAME).equals(NAME)) {
            throw AwsError.NOT_FOUND.because("A key has only the policy " + NAME + ".");
        }
    }

    /** Refuses a policy unless it means the same as this one. Any other would seem to protect the key, and would not. */
    static void require(String policy) {
        JsonNode statements = Json.read(policy.getBytes(StandardCharsets.UTF_8))
                .filter(it -> it.properties().stream().map(Map.Entry::getKey).allMatch(MEMBERS::contains))
                .map(it -> it.path("Statement"))
                .filter(it -> it.isContainerNode() && !it.isEmpty())
                .orElseThrow(() -> AwsError.MALFORMED_POLICY.because(
                        "A policy is a JSON object with a Statement, and perhaps a Version and an Id."));
        if (!each(statements).allMatch(DefaultPolicy::allowsEverything)) {
            throw AwsError.UNSUPPORTED_OPERATION.because(
                    "A key policy can only allow kms:* to the account " + AwsCall.ACCOUNT + "." + ADVICE);
        }
    }

    private static boolean allowsEverything(JsonNode statement) {
        JsonNode principal = statement.path("Principal");
        return statement.size() == (statement.has("Sid") ? 5 : 4)
                && statement.path("Effect").asText().equals("Allow")
                && hasOneOf(principal.isObject() ? principal.path("AWS") : principal, "*", ROOT, AwsCall.ACCOUNT)
                && hasOneOf(statement.path("Action"), "*", "kms:*")
                && hasOneOf(statement.path("Resource"), "*");
    }

    private static boolean hasOneOf(JsonNode values, String... wanted) {
        return each(values).map(JsonNode::asText).anyMatch(List.of(wanted)::contains);
    }

    /** A policy may have a single value in place of a list. */
    private static Stream<JsonNode> each(JsonNode values) {
        return values.isArray() ? values.valueStream() : Stream.of(values);
    }

    /** Nobody can create one of AWS's grants, so there are none. */
    static AwsMessage listGrants(AwsCall call, Page.OfKey request) {
        call.managed(request.keyId());
        return new Grants(List.of(), false);
    }

    static AwsMessage list(AwsCall call, Page.OfKey request) {
        call.managed(request.keyId());
        return new Listed(Page.of(List.of(NAME), request).items(), false);
    }
}
