package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.settings.ProviderDefinition.Kind;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderSettings;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.operators.ProviderSecrets;
import io.craton.hsm.ops.route.RequestText;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** Applies a request that adds or changes a sign-in provider. */
record ProviderChanges(ProviderSettings request) {
    static final int MAX_SETTING_CHARS = 2_048;
    static final int MAX_SECRET_BYTES = 1_024;

    /** The path of each field in the configuration file. */
    private static final Map<String, String> PATHS = Map.ofEntries(
            Map.entry("servers", "servers"),
            Map.entry("security", "security"),
            Map.entry("accountDn", "account.dn"),
            Map.entry("peopleBase", "people.base"),
            Map.entry("nameAttribute", "people.name-attribute"),
            Map.entry("objectClass", "people.object-class"),
            Map.entry("groupsBase", "groups.base"),
            Map.entry("memberAttribute", "groups.member-attribute"),
            Map.entry("maxDepth", "groups.max-depth"),
            Map.entry("issuer", "issuer"),
            Map.entry("clientId", "client.id"),
            Map.entry("redirect", "client.redirect"),
            Map.entry("nameClaim", "claims.name"),
            Map.entry("groupsClaim", "claims.groups"),
            Map.entry("scopes", "claims.scopes"),
            Map.entry("answerSeconds", "answer-seconds"),
            Map.entry("clockSkewSeconds", "clock-skew-seconds"),
            Map.entry("keyAgeSeconds", "key-age-seconds"),
            Map.entry("outageMinutes", "outage-minutes"));

    /** The settings of a provider by the names of this request's fields. */
    static List<ProviderApi.Fact> fields(ProviderDefinition provider) {
        return Stream.of(ProviderSettings.class.getRecordComponents())
                .map(RecordComponent::getName)
                .flatMap(field -> Optional.ofNullable(PATHS.get(field))
                        .map(provider.settings()::get)
                        .map(value -> new ProviderApi.Fact(field, value))
                        .stream())
                .toList();
    }

    /**
     * The provider that this request defines. It gets the stored secret only if that would go to the same place as
     * before, so that no one can obtain the secret by naming a server of their own.
     *
     * @throws IllegalArgumentException if a setting is invalid or the secret is missing
     */
    ProviderDefinition appliedTo(OperatorSettings now, ProviderSecrets secrets) {
        Optional<ProviderDefinition> stored = now.provider(request.provider());
        ProviderDefinition merged = merged(stored, now.revision() + 1);
        ProviderDefinition next = stored.filter(merged::hasSameSettings).orElse(merged);
        if (request.secret() != null) {
            return next.withSecret(sealed(request.secret(), secrets));
        }
        return next.withSecret(
                stored.filter(merged::hasSameDestination)
                        .map(ProviderDefinition::sealedSecret)
                        .orElseThrow(
                                () -> new IllegalArgumentException(
                                        stored.isEmpty()
                                                ? "secret: missing; expected the password of the service account, or the client secret"
                                                : "secret: enter it again when you change the servers, the issuer, the account or the authorities")));
    }

    private ProviderDefinition merged(Optional<ProviderDefinition> stored, long revision) {
        Map<String, String> values = new TreeMap<>();
        stored.ifPresent(it -> values.putAll(it.settings()));
        RequestText.fields(request).forEach((field, value) -> {
            String path = PATHS.get(field);
            if (path != null && value.toString().length() > MAX_SETTING_CHARS) {
                throw new IllegalArgumentException(path + ": expected at most " + MAX_SETTING_CHARS + " characters");
            } else if (path != null && value.toString().isEmpty()) {
                values.remove(path);
            } else if (path != null) {
                values.put(path, value.toString());
            }
        });
        String pem = request.authorities() == null
                ? stored.map(ProviderDefinition::authorities).orElse("")
                : CertificatesPem.write(CertificatesPem.read(request.authorities()));
        ProviderDefinition given = new ProviderDefinition(
                request.provider(), kind(stored), TreePMap.from(values), pem, Octets.EMPTY, revision);
        return new ProviderDefinition(
                request.provider(), given.kind(), ApiSettings.normalized(given), pem, Octets.EMPTY, revision);
    }

    private Kind kind(Optional<ProviderDefinition> stored) {
        if (stored.isPresent()
                && (request.kind() == null
                        || request.kind().equals(stored.get().kind().label()))) {
            return stored.get().kind();
        }
        return Stream.of(Kind.values())
                .filter(it -> stored.isEmpty() && it.label().equals(request.kind()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        stored.isEmpty()
                                ? "kind: expected ldap or oidc"
                                : "kind: a provider of another kind has this name"));
    }

    private Octets sealed(Pin given, ProviderSecrets secrets) {
        try (Secret plain = new Pin(given.copy()).into(SecretMemory.ofProcess())) {
            if (plain.length() == 0 || plain.length() > MAX_SECRET_BYTES) {
                throw new IllegalArgumentException("secret: expected 1 to " + MAX_SECRET_BYTES + " bytes");
            }
            return plain.withBytes(bytes -> secrets.seal(request.provider(), bytes));
        }
    }
}
