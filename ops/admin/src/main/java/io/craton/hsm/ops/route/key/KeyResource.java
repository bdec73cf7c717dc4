package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates keys in a token. */
public final class KeyResource {
    private static final int DEFAULT_RSA_BITS = 3_072;
    private static final int DEFAULT_SECRET_BITS = 256;

    /**
     * @param type {@code rsa}, {@code ec}, {@code ed25519}, {@code hss}, {@code xmss}, {@code aes} or {@code generic-secret}
     * @param id hexadecimal; default: random for a key pair, none for a secret key
     * @param bits the size of an RSA modulus (default 3072) or a secret key (default 256)
     * @param curve the name of a {@link NamedCurve}, such as {@code p-384}; default {@code p-256}
     * @param usage {@code sign}, {@code encrypt}, {@code wrap} or {@code derive}, or several with commas; the default
     *     depends on the type
     * @param parameters of an HSS key, such as {@code H10/W8+H5/W8}; or the name of an XMSS or XMSS^MT parameter set
     * @param extractable whether the key may be wrapped and transferred; default false
     */
    public record KeyRequest(
            String type,
            String label,
            @Nullable String id,
            @Nullable Integer bits,
            @Nullable String curve,
            @Nullable String usage,
            @Nullable String parameters,
            @Nullable Boolean extractable) {
        boolean isExtractable() {
            return Objects.requireNonNullElse(extractable, false);
        }
    }

    /**
     * @param publicKey absent for a secret key
     * @param id hexadecimal; empty if the key has none
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Generated(String key, @Nullable String publicKey, String id) {}

    /** @param size the attribute that selects the size or curve */
    private record Kind(KeyType type, Mechanism mechanism, Attributes.Builder size) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public KeyResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                        AdminOperation.KEY_GENERATE,
                        KeyRequest.class,
                        Generated.class,
                        call -> TokenAccess.of(node, sessions, call, access -> generate(access, call.request())))
                .describedBy(call -> TokenWords.describe(
                        node,
                        sessions,
                        call,
                        token -> "Generate " + words(call.request()) + " key "
                                + ChangeSummary.quote(call.request().label()) + " in " + token.name()
                                + (call.request().isExtractable() ? " as an extractable key" : ""))));
    }

    private static String words(KeyRequest request) {
        int secretBits = Objects.requireNonNullElse(request.bits(), DEFAULT_SECRET_BITS);
        return switch (request.type()) {
            case "rsa" -> "the RSA-" + Objects.requireNonNullElse(request.bits(), DEFAULT_RSA_BITS);
            case "ec" ->
                "the EC" + namedCurve(request).map(curve -> " " + curve).orElse("");
            case "ed25519" -> "the Ed25519";
            case "hss", "xmss" -> "the stateful " + ChangeSummary.quote(StatefulKeyChoice.name(request));
            case "aes" -> "the AES-" + secretBits;
            case "generic-secret" -> "the " + secretBits + "-bit secret";
            default -> "the " + ChangeSummary.quote(request.type());
        };
    }

    private static RouteResult<Generated> generate(TokenAccess access, KeyRequest request) {
        return kind(request).then(kind -> {
            String id = Objects.requireNonNullElseGet(
                    request.id(), () -> kind.type().isSecret() ? "" : NewKeys.randomId());
            return NewKeys.identity(request.label(), id)
                    .then(identity -> KeyPurpose.parse(request.usage(), kind.type())
                            .then(purposes -> {
                                Function<ObjectClass, Attributes.Builder> common = objectClass -> identity.toBuilder()
                                        .putAll(KeyPurpose.attributes(purposes, objectClass, kind.type()));
                                return kind.type().isSecret()
                                        ? secret(access, kind, common, id, request.isExtractable())
                                        : pair(access, kind, common, id, request.isExtractable());
                            }));
        });
    }

    private static RouteResult<Kind> kind(KeyRequest request) {
        Attributes.Builder size = Attributes.builder();
        return switch (request.type()) {
            case "rsa" ->
                RouteResult.of(new Kind(
                        KeyType.RSA,
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        size.put(
                                AttributeType.MODULUS_BITS,
                                Objects.requireNonNullElse(request.bits(), DEFAULT_RSA_BITS))));
            case "ec" ->
                curve(request)
                        .then(curve -> RouteResult.of(new Kind(
                                KeyType.EC,
                                Mechanism.EC_KEY_PAIR_GEN,
                                size.put(AttributeType.EC_PARAMS, curve.ecParams()))));
            case "ed25519" ->
                RouteResult.of(new Kind(
                        KeyType.EC_EDWARDS,
                        Mechanism.EC_EDWARDS_KEY_PAIR_GEN,
                        size.put(AttributeType.EC_PARAMS, ParameterSet.ED25519.identifier())));
            case "hss", "xmss" ->
                StatefulKeyChoice.scheme(request)
                        .then(scheme -> RouteResult.of(new Kind(
                                scheme.keyType(),
                                Mechanism.valueOf(scheme.keyType() + "_KEY_PAIR_GEN"),
                                scheme.attributes().toBuilder())));
            case "aes" -> secretKind(request, KeyType.AES, Mechanism.AES_KEY_GEN);
            case "generic-secret" -> secretKind(request, KeyType.GENERIC_SECRET, Mechanism.GENERIC_SECRET_KEY_GEN);
            default ->
                RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The type must be rsa, ec, ed25519, hss, xmss, aes or generic-secret.");
        };
    }

    private static Optional<NamedCurve> namedCurve(KeyRequest request) {
        return request.curve() == null ? Optional.of(NamedCurve.P_256) : NamedCurve.named(request.curve());
    }

    private static RouteResult<NamedCurve> curve(KeyRequest request) {
        return namedCurve(request)
                .map(RouteResult::of)
                .orElseGet(() -> RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "Unknown curve. Supported curves: "
                                + Arrays.stream(NamedCurve.values())
                                        .map(NamedCurve::toString)
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    private static RouteResult<Kind> secretKind(KeyRequest request, KeyType type, Mechanism mechanism) {
        int bits = Objects.requireNonNullElse(request.bits(), DEFAULT_SECRET_BITS);
        return bits <= 0 || bits % 8 != 0
                ? RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The size of a secret key must be a positive multiple of 8 bits.")
                : RouteResult.of(
                        new Kind(type, mechanism, Attributes.builder().put(AttributeType.VALUE_LEN, bits / 8)));
    }

    private static RouteResult<Generated> pair(
            TokenAccess access,
            Kind kind,
            Function<ObjectClass, Attributes.Builder> common,
            String id,
            boolean extractable) {
        // Only HSS has its parameters in the template of the private key.
        ObjectClass sized = kind.type() == KeyType.HSS ? ObjectClass.PRIVATE_KEY : ObjectClass.PUBLIC_KEY;
        Function<ObjectClass, Attributes> template = objectClass -> common.apply(objectClass)
                .putAll(objectClass == sized ? kind.size().build() : Attributes.NONE)
                .build();
        Attributes publicKey = template.apply(ObjectClass.PUBLIC_KEY);
        Attributes privateKey = NewKeys.protectedKey(template.apply(ObjectClass.PRIVATE_KEY)).toBuilder()
                .put(AttributeType.EXTRACTABLE, extractable)
                .build();
        return access.ask(session -> new HsmRequest.GenerateKeyPair(
                        session, kind.mechanism(), Template.of(publicKey), Template.of(privateKey)))
                .then(pair -> RouteResult.of(
                        new Generated(KeyEntry.handle(pair.privateKey()), KeyEntry.handle(pair.publicKey()), id)));
    }

    private static RouteResult<Generated> secret(
            TokenAccess access,
            Kind kind,
            Function<ObjectClass, Attributes.Builder> common,
            String id,
            boolean extractable) {
        Attributes key =
                NewKeys.protectedKey(common.apply(ObjectClass.SECRET_KEY)
                                .putAll(kind.size().build())
                                .build())
                        .toBuilder()
                        .put(AttributeType.EXTRACTABLE, extractable)
                        .build();
        return access.ask(session -> new HsmRequest.GenerateKey(session, kind.mechanism(), Template.of(key)))
                .then(handle -> RouteResult.of(new Generated(KeyEntry.handle(handle), null, id)));
    }
}
