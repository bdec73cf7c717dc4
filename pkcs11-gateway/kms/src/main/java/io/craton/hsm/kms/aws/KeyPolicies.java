package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.kms.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on key policies. They have no effect: the grants of applications decide. */
final class KeyPolicies {
    static final String ADVICE = " An operator controls access with \"craton-admin application grant\".";

    private static final String NAME = "default";
    private static final String ANYONE = "*";
    private static final Set<String> OF_POLICY = Set.of("Version", "Id", "Statement");
    private static final Set<String> OF_DELEGATION = Set.of("Sid", "Effect", "Principal", "Action", "Resource");
    private static final Set<String> OF_ALLOWANCE =
            Set.of("Sid", "Effect", "Principal", "Action", "Resource", "Condition");
    private static final Pattern ACCOUNT = Pattern.compile("(?:arn:aws[a-z-]*:iam::(?=.*:root$))?(\\d{12})(?::root)?");
    private static final Pattern IDENTITY = Pattern.compile("(?:arn:aws[a-z-]*:(?:iam|sts)::)?(\\d{12})(?::.+)?");
    private static final String DEFAULT = """
            {"Version":"2012-10-17","Id":"key-default-1","Statement":[{"Sid":"Enable IAM User Permissions",\
            "Effect":"Allow","Principal":{"AWS":"arn:%s:iam::%s:root"},"Action":"kms:*","Resource":"*"}]}\
            """;

    record Get(@Required String keyId, @Nullable String policyName) implements AwsMessage {}

    record Put(
            @Required String keyId,
            @Nullable String policyName,
            @Required String policy,
            boolean bypassPolicyLockoutSafetyCheck)
            implements AwsMessage {}

    private record Policy(String policy, String policyName) implements AwsMessage {}

    private record Listed(List<String> policyNames, boolean truncated) implements AwsMessage {}

    private KeyPolicies() {}

    static AwsMessage get(AwsCall call, Get request) {
        AwsKey key = keyOf(call, request.keyId(), request.policyName()).read();
        ArnScope scope = call.scopeOf(key);
        String text = stored(call, key).text();
        return new Policy(text.isEmpty() ? DEFAULT.formatted(scope.partition(), scope.account()) : text, NAME);
    }

    static AwsPolicy stored(AwsCall call, AwsKey key) {
        return AwsPolicy.of(call.keys().object(key.key().main().handle()).attributes())
                .orElse(AwsPolicy.DEFAULT);
    }

    static void put(AwsCall call, Put request) {
        ManagedKey key = keyOf(call, request.keyId(), request.policyName());
        storing(request.policy(), () -> key.edit(edit(request.policy())));
    }

    /** Makes a change that stores this policy, if there is one. If the token refuses the policy, the error says why. */
    static <T> T storing(@Nullable String policy, Supplier<T> change) {
        try {
            return change.get();
        } catch (Refusal refusal) {
            throw policy != null && refusal.is(KeyRule.UNENFORCED_AWS_POLICY)
                    ? AwsError.unenforced(objection(statements(policy)).orElse(""))
                    : refusal;
        }
    }

    private static ManagedKey keyOf(AwsCall call, String keyId, @Nullable String policyName) {
        ManagedKey key = call.managed(keyId);
        if (!Objects.requireNonNullElse(policyName, NAME).equals(NAME)) {
            throw AwsError.NOT_FOUND.because("A key has only the policy " + NAME + ".");
        }
        return key;
    }

    /** Reads a policy. The token decides whether it is stored. */
    static KeyEdit edit(String text) {
        boolean onlyDelegates = objection(statements(text)).isEmpty();
        return new KeyEdit.SetAwsPolicy(text, onlyDelegates);
    }

    private static List<JsonNode> statements(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > AwsPolicy.MAX_BYTES) {
            throw AwsError.LIMIT_EXCEEDED.because("A key policy has at most " + AwsPolicy.MAX_BYTES + " bytes.");
        }
        return Json.read(bytes)
                .filter(it -> hasOnly(OF_POLICY, it))
                .map(it -> each(it.path("Statement")).toList())
                .filter(all -> !all.isEmpty() && all.stream().allMatch(it -> it.has("Effect")))
                .orElseThrow(
                        () -> AwsError.MALFORMED_POLICY.because(
                                "A policy is a JSON object with a Statement, and perhaps a Version and an Id. Each statement has an Effect."));
    }

    /**
     * Empty if one statement gives an account everything, and all only allow something to that account or to its users
     * and roles. Such a policy keeps nobody out whom the account admits, and names nobody outside it.
     */
    private static Optional<String> objection(List<JsonNode> statements) {
        List<JsonNode> delegations =
                statements.stream().filter(KeyPolicies::delegatesEverything).toList();
        String account = Stream.concat(delegations.stream(), statements.stream())
                .flatMap(KeyPolicies::accounts)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(ANYONE);
        for (int i = 0; i < statements.size(); i++) {
            String sid = statements.get(i).path("Sid").asText();
            String name = (i + 1) + (sid.isEmpty() ? "" : " (" + Wording.quote(Printable.shortened(sid)) + ")");
            Optional<String> objection = objection(statements.get(i), account);
            if (objection.isPresent()) {
                return Optional.of("Statement " + name + " " + objection.get() + ". ");
            }
        }
        return Optional.of("No statement allows kms:* on all resources to the account's root without a condition. ")
                .filter(_ -> delegations.isEmpty());
    }

    private static Optional<String> objection(JsonNode statement, String account) {
        JsonNode principal = statement.path("Principal");
        if (!statement.path("Effect").asText().equals("Allow")) {
            return Optional.of("has another Effect than Allow");
        }
        if (!hasOnly(OF_ALLOWANCE, statement)) {
            return Optional.of("has other elements than Sid, Effect, Principal, Action, Resource and Condition");
        }
        boolean namesIdentities = principal.asText().equals(ANYONE) || (principal.has("AWS") && principal.size() == 1);
        return namesIdentities && accounts(statement).allMatch(account::equals)
                ? Optional.empty()
                : Optional.of("names a service, a second account or another principal outside the account");
    }

    /** An empty text stands for a principal that has no account. */
    private static Stream<String> accounts(JsonNode statement) {
        return principals(statement)
                .filter(it -> !it.equals(ANYONE))
                .map(it -> IDENTITY.matcher(it).matches() ? IDENTITY.matcher(it).replaceFirst("$1") : "");
    }

    private static boolean delegatesEverything(JsonNode statement) {
        return hasOnly(OF_DELEGATION, statement)
                && principals(statement)
                        .anyMatch(it -> it.equals(ANYONE) || ACCOUNT.matcher(it).matches())
                && texts(statement.path("Action")).anyMatch(Set.of("*", "kms:*")::contains)
                && texts(statement.path("Resource")).anyMatch("*"::equals);
    }

    private static Stream<String> principals(JsonNode statement) {
        JsonNode principal = statement.path("Principal");
        return texts(principal.isObject() ? principal.path("AWS") : principal);
    }

    private static boolean hasOnly(Set<String> members, JsonNode object) {
        return object.propertyStream().map(Map.Entry::getKey).allMatch(members::contains);
    }

    private static Stream<String> texts(JsonNode values) {
        return each(values).map(JsonNode::asText);
    }

    /** A policy may have a single value in place of a list. */
    private static Stream<JsonNode> each(JsonNode values) {
        return values.isArray() ? values.valueStream() : Stream.of(values);
    }

    static AwsMessage list(AwsCall call, Page.OfKey request) {
        call.managed(request.keyId()).read();
        return new Listed(Page.of(List.of(NAME), request).items(), false);
    }
}
