package io.craton.hsm.ops.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.HsmRequest;
import io.craton.hsm.actors.HsmService;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NamedCurve;
import io.craton.hsm.core.object.Template;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates keys in a token. */
final class KeyResource {
    private static final int DEFAULT_RSA_BITS = 3_072;
    private static final int DEFAULT_SECRET_BITS = 256;

    /**
     * @param type {@code rsa}, {@code ec}, {@code aes} or {@code generic-secret}
     * @param bits the size of an RSA modulus (default 3072) or a secret key (default 256)
     * @param curve the name of a {@link NamedCurve}, such as {@code p-384}; default {@code p-256}
     * @param id hexadecimal
     */
    record KeyRequest(
            String type,
            String label,
            @Nullable String id,
            @Nullable Integer bits,
            @Nullable String curve) {}

    /** @param publicKey absent for a secret key */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Generated(String key, @Nullable String publicKey) {}

    private final NodeAccess access;
    private final TokenSessions sessions;

    KeyResource(NodeAccess access, TokenSessions sessions) {
        this.access = access;
        this.sessions = sessions;
    }

    List<Route<?, ?>> routes() {
        return List.of(new Route<>(AdminOperation.KEY_GENERATE, KeyRequest.class, Generated.class, this::generate)
                .describedBy(call -> TokenWords.describe(
                        access,
                        sessions,
                        call,
                        token -> "Generate " + kind(call.request()) + " key "
                                + ChangeSummary.quote(call.request().label()) + " in " + token.name())));
    }

    private static String kind(KeyRequest request) {
        int secretBits = Objects.requireNonNullElse(request.bits(), DEFAULT_SECRET_BITS);
        return switch (request.type()) {
            case "rsa" -> "the RSA-" + Objects.requireNonNullElse(request.bits(), DEFAULT_RSA_BITS);
            case "ec" -> "the EC" + curve(request).map(curve -> " " + curve).orElse("");
            case "aes" -> "the AES-" + secretBits;
            case "generic-secret" -> "the " + secretBits + "-bit secret";
            default -> "the " + ChangeSummary.quote(request.type());
        };
    }

    private RouteResult<Generated> generate(ApiCall<KeyRequest> call) {
        return sessions.find(call.parameter("token-session"), call.caller().id())
                .map(session -> ServingNode.hsm(access, hsm -> generate(hsm, session, call)))
                .orElseGet(() -> Parameters.noSuch("token session on this node, or it belongs to another operator"));
    }

    private static RouteResult<Generated> generate(HsmService hsm, TokenSession session, ApiCall<KeyRequest> call) {
        KeyRequest request = call.request();
        Optional<Attributes> common = common(request);
        if (common.isEmpty()) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The ID must be hexadecimal.");
        }
        return switch (request.type()) {
            case "rsa" ->
                pair(
                        hsm,
                        session,
                        call,
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        common.get().toBuilder()
                                .put(
                                        AttributeType.MODULUS_BITS,
                                        request.bits() == null ? DEFAULT_RSA_BITS : request.bits())
                                .build(),
                        common.get());
            case "ec" ->
                curve(request)
                        .map(curve -> pair(
                                hsm,
                                session,
                                call,
                                Mechanism.EC_KEY_PAIR_GEN,
                                common.get().toBuilder()
                                        .put(AttributeType.EC_PARAMS, curve.ecParams())
                                        .build(),
                                common.get()))
                        .orElseGet(() -> RouteResult.refused(
                                ProblemKind.MALFORMED_REQUEST,
                                "Unknown curve. Supported curves: "
                                        + Arrays.stream(NamedCurve.values())
                                                .map(NamedCurve::toString)
                                                .collect(Collectors.joining(", "))
                                        + "."));
            case "aes" -> secret(hsm, session, call, Mechanism.AES_KEY_GEN, common.get());
            case "generic-secret" -> secret(hsm, session, call, Mechanism.GENERIC_SECRET_KEY_GEN, common.get());
            default ->
                RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The type must be rsa, ec, aes or generic-secret.");
        };
    }

    private static Optional<Attributes> common(KeyRequest request) {
        Attributes.Builder common = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.LABEL, Octets.wrap(request.label().getBytes(StandardCharsets.UTF_8)));
        try {
            return Optional.of(
                    request.id() == null
                            ? common.build()
                            : common.put(AttributeType.ID, Octets.ofHex(request.id()))
                                    .build());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<NamedCurve> curve(KeyRequest request) {
        return request.curve() == null ? Optional.of(NamedCurve.P_256) : NamedCurve.named(request.curve());
    }

    private static RouteResult<Generated> pair(
            HsmService hsm,
            TokenSession session,
            ApiCall<KeyRequest> call,
            Mechanism mechanism,
            Attributes publicKey,
            Attributes common) {
        Attributes privateKey = common.toBuilder()
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, false)
                .build();
        return RouteResult.of(
                session.use(
                        call.deadlineNanos(),
                        it -> hsm.ask(
                                it,
                                new HsmRequest.GenerateKeyPair(
                                        session.handle(), mechanism, Template.of(publicKey), Template.of(privateKey)))),
                created -> new Generated(text(created.privateKey()), text(created.publicKey())));
    }

    private static RouteResult<Generated> secret(
            HsmService hsm, TokenSession session, ApiCall<KeyRequest> call, Mechanism mechanism, Attributes common) {
        Integer request = call.request().bits();
        int bits = request == null ? DEFAULT_SECRET_BITS : request;
        if (bits <= 0 || bits % 8 != 0) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The size of a secret key must be a positive multiple of 8 bits.");
        }
        Attributes template = common.toBuilder()
                .put(AttributeType.VALUE_LEN, bits / 8)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, false)
                .build();
        return RouteResult.of(
                session.use(
                        call.deadlineNanos(),
                        it -> hsm.ask(
                                it, new HsmRequest.GenerateKey(session.handle(), mechanism, Template.of(template)))),
                created -> new Generated(text(created), null));
    }

    private static String text(ObjectHandle handle) {
        return Long.toUnsignedString(handle.value());
    }
}
