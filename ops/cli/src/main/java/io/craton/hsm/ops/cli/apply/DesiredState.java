package io.craton.hsm.ops.cli.apply;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.key.LimitRequest;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.operator.ProviderRequest;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file for {@code apply}. Whatever is null is not managed. The constructors refuse what is wrong for
 * any cluster, with an {@link IllegalArgumentException} or a {@link Refusal}.
 *
 * @param cluster the name of the only cluster that the file is for
 */
record DesiredState(
        @Nullable String cluster,
        @Nullable Map<String, Token> tokens,
        @Nullable Map<String, Application> applications,
        @Nullable Backups backups,
        @Nullable Map<String, Provider> providers,
        @Nullable List<Assignment> roles,
        @Nullable Approvals approvals) {
    DesiredState {
        orEmpty(applications).keySet().forEach(ApplicationMachine::requireName);
    }

    boolean has(Section section) {
        Object part = switch (section) {
            case tokens, keys -> tokens;
            case applications -> applications;
            case backups -> backups;
            case providers -> providers;
            case roles -> roles;
            case approvals -> approvals;
        };
        return part != null;
    }

    /** @param allow all exemptions of the token; the others are forbidden */
    record Token(
            @Nullable Boolean unattended,
            @Nullable Integer minPinLength,
            @Nullable String keyPolicy,
            @Nullable List<String> allow,
            @Nullable String device,
            @Nullable Map<String, Key> keys) {
        Token {
            requireValidPolicy(keyPolicy, allow);
        }

        private static void requireValidPolicy(@Nullable String keyPolicy, @Nullable List<String> allow) {
            new TokenApi.PolicyRequest(keyPolicy, allow, null).change();
        }
    }

    /**
     * @param origin as {@code key show} has it
     * @param limits by operation
     */
    record Key(
            String type,
            @Nullable String origin,
            @Nullable List<String> usage,
            @Nullable Boolean extractable,
            @Nullable Boolean bound,
            @Nullable Map<String, String> tags,
            @Nullable Rotation rotation,
            @Nullable Map<String, Limit> limits) {
        Key {
            require(type != null, "type is missing");
            List<KeyPurpose> possible = KeySpec.named(type).family().purposes();
            require(
                    usage == null || possible.containsAll(KeyPurpose.parse(String.join(",", usage))),
                    "the usage of this type must be one or more of: " + KeyPurpose.words(possible));
            KeyTags.check(orEmpty(tags));
            orEmpty(limits).keySet().forEach(LimitRequest::operationNamed);
        }

        String expectedOrigin() {
            return origin == null ? io.craton.hsm.core.key.Key.GENERATED : origin;
        }

        @Nullable
        String usageText() {
            return usage == null ? null : String.join(",", usage);
        }
    }

    /** @param every zero for no schedule */
    record Rotation(
            Period every,
            @Nullable Period overlap,
            @Nullable Boolean stage) {
        Rotation {
            require(every != null, "every is missing");
            require(
                    every.seconds() == 0 || every.seconds() >= RotationSchedule.MIN_INTERVAL.toSeconds(),
                    "every must be at least " + PeriodText.of(RotationSchedule.MIN_INTERVAL.toMillis())
                            + ", or 0 for no schedule");
        }
    }

    record Limit(@Nullable Long total, @Nullable Long perDay) {}

    record Application(
            @Nullable String description,
            @Nullable List<String> interfaces,
            @Nullable List<String> credentials,
            @Nullable List<Access> grants,
            @Nullable Integer signaturesPerSecond,
            @Nullable Integer operationsPerSecond,
            @Nullable Integer connections,
            @Nullable Integer sessions,
            @Nullable Integer requestMegabytes,
            @Nullable Boolean selfRenewal) {
        Application {
            if (interfaces != null) {
                require(!interfaces.isEmpty(), "interfaces must not be empty");
                interfaces = ApplicationInterface.texts(ApplicationInterface.parseAll(interfaces));
            }
            if (credentials != null) {
                credentials = credentials.stream()
                        .map(it -> Credential.parse(it).text())
                        .distinct()
                        .toList();
                require(
                        credentials.stream().allMatch(Application::isManaged),
                        "API tokens, access keys and enrolled certificates cannot be listed; create them with"
                                + " 'craton-admin application onboard'");
            }
        }

        /** The other credentials come with a secret, and are renewed without a change of the file. */
        static boolean isManaged(String text) {
            Credential credential = Credential.decode(text);
            return !(credential instanceof Credential.Generated || credential instanceof Credential.Enrolled);
        }
    }

    /**
     * A grant in a token that may not have a slot yet.
     *
     * @param keys in the order of {@link Grant#keys}
     */
    record Access(String token, List<KeyCondition> keys, Set<Right> rights) {
        /** The parameters are the options of {@code application grant}. */
        @JsonCreator
        static Access of(
                @JsonProperty("token") String token,
                @JsonProperty("key") @Nullable String key,
                @JsonProperty("key-id") @Nullable String keyId,
                @JsonProperty("owner") @Nullable String owner,
                @JsonProperty("attributes") @Nullable Map<String, String> attributes,
                @JsonProperty("all-keys") boolean allKeys,
                @JsonProperty("allow") @Nullable List<String> allow) {
            require(token != null, "token is missing");
            List<KeyCondition> keys = KeyCondition.allOf(owner, key, keyId, orEmpty(attributes));
            require(allKeys == keys.isEmpty(), "specify either all-keys, or key, key-id, owner or attributes");
            Grant grant =
                    new Grant(SlotSet.ALL, keys, allow == null ? Right.USE : Right.parse(String.join(",", allow)));
            return new Access(token, grant.keys(), grant.rights());
        }

        Grant in(int slot) {
            return new Grant(SlotSet.of(List.of(slot)), keys, rights);
        }
    }

    /** @param every zero for no scheduled backups */
    record Backups(
            @Nullable Period every,
            @Nullable Period offset,
            @Nullable Integer keepCount,
            @Nullable Integer keepDays) {}

    /**
     * An LDAP directory or an OpenID provider.
     *
     * @param settings by the names of the options of {@code operator provider}
     * @param authorities empty for those of the system
     */
    record Provider(
            String kind,
            Map<String, String> settings,
            @Nullable List<X509Certificate> authorities) {
        static final String TRUSTED_CA = "trusted-ca";

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Provider of(Map<String, String> entries) {
            Map<String, String> settings = new LinkedHashMap<>(entries);
            String kind = Objects.requireNonNullElse(settings.remove("kind"), "");
            String pem = settings.remove(TRUSTED_CA);
            require(
                    settings.keySet().stream().noneMatch(it -> it.contains("secret") || it.contains("password")),
                    "a secret cannot be in this file; put it into NAME.secret in the directory of --pin-directory");
            require(
                    pem == null
                            || pem.isEmpty()
                            || (pem.contains("-----BEGIN CERTIFICATE") && !pem.contains("PRIVATE KEY")),
                    TRUSTED_CA + " must be the text of certificates in PEM, and nothing else");
            ProviderRequest.requireValid(kind, settings);
            return new Provider(kind, settings, pem == null ? null : CertificatesPem.read(pem));
        }
    }

    /** @param tokens null for the whole cluster */
    record Assignment(
            @Nullable String provider,
            @Nullable String group,
            @Nullable String name,
            List<String> roles,
            @Nullable List<String> tokens) {
        Assignment {
            require((group == null) != (name == null), "specify either group or name");
            require(roles != null && !roles.isEmpty(), "roles must list at least one role");
            require(
                    tokens == null || !tokens.isEmpty(),
                    "tokens must not be empty; leave it out for the whole cluster");
        }

        String providerName() {
            return provider == null ? "certificate" : provider;
        }
    }

    /**
     * The approval rules of the cluster, or of one token.
     *
     * @param require numbers of approvals by effect, which replace those of the preset
     */
    record Approvals(
            @Nullable String preset,
            @Nullable Map<String, Integer> require,
            @Nullable Map<String, Approvals> tokens) {
        Approvals {
            DesiredState.require(
                    preset == null || ApprovalPreset.withLabel(preset).isPresent(),
                    "preset must be two-person, standard or none");
            for (String effect : orEmpty(require).keySet()) {
                DesiredState.require(
                        Effect.withLabel(effect).isPresent(),
                        "an effect must be one of "
                                + Stream.of(Effect.values()).map(Effect::label).collect(Collectors.joining(", ")));
            }
            for (Approvals token : orEmpty(tokens).values()) {
                DesiredState.require(token.tokens() == null, "the rules of a token cannot have tokens");
                for (String effect : orEmpty(token.require()).keySet()) {
                    DesiredState.require(
                            Effect.withLabel(effect).orElseThrow().occursInTokens(),
                            "the effect " + effect + " cannot have a rule for one token");
                }
            }
        }

        /** Those of the cluster, and then those of the tokens. */
        List<Rule> rules() {
            List<Rule> rules = new ArrayList<>(rulesIn(null));
            orEmpty(tokens).forEach((label, token) -> rules.addAll(token.rulesIn(label)));
            return rules;
        }

        private Collection<Rule> rulesIn(@Nullable String token) {
            Map<String, Rule> rules = new LinkedHashMap<>();
            if (preset != null) {
                RuleChange.of(ApprovalPreset.withLabel(preset).orElseThrow(), token)
                        .rules()
                        .forEach(it -> rules.put(it.effect(), it));
            }
            orEmpty(require).forEach((effect, approvers) -> rules.put(effect, new Rule(effect, token, approvers)));
            return rules.values();
        }
    }

    record Period(int seconds) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Period of(Object value) {
            return PeriodText.parse(value.toString())
                    .filter(it -> it.toMillis() <= RotationSchedule.MAX_MILLIS)
                    .map(it -> new Period((int) it.toSeconds()))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "expected a period of at most ten years, such as 90d, 12h or 30m"));
        }

        @Override
        public String toString() {
            return PeriodText.of(seconds * 1_000L);
        }
    }

    static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : map;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
