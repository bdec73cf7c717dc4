package io.craton.hsm.ops.route.transfer;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.TokenSession;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.key.KeyEntry;
import io.craton.hsm.ops.route.key.KeyGroup;
import io.craton.hsm.ops.route.key.NewKeys;
import io.craton.hsm.ops.route.key.TokenAccess;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Generates the transport keys of a token, and lets its security officer trust those of other tokens. */
public final class TransportKeyResource {
    record PrepareRequest(String label) implements Route.OnRecord {}

    /**
     * @param label the name of the receiver in this token
     * @param publicKey PEM
     * @param fingerprint of the public key, as its owner has confirmed it
     */
    record TrustRequest(
            Pin soPin, String label, @Route.Digested String publicKey, String fingerprint) implements Route.OnRecord {}

    /**
     * @param key its handle
     * @param fingerprint the SHA-256 of the public key
     * @param publicKey PEM
     */
    record Entry(String key, String label, String fingerprint, String publicKey) {
        static Entry of(ObjectSummary key) {
            return new Entry(
                    KeyEntry.handle(key.object()),
                    KeyEntry.label(key),
                    TransportKeys.fingerprint(key),
                    PemText.of(
                            "PUBLIC KEY",
                            KeyGroup.bytes(key, AttributeType.PUBLIC_KEY_INFO).toByteArray()));
        }
    }

    /**
     * @param own the keys with which this token receives; empty without the user PIN
     * @param trusted the keys to which this token may send
     */
    record Keys(List<Entry> own, List<Entry> trusted) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public TransportKeyResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.TRANSFER_LIST,
                        Nothing.class,
                        Keys.class,
                        call -> TokenAccess.of(node, sessions, call, TransportKeyResource::list)),
                new Route<>(
                                AdminOperation.TRANSFER_PREPARE,
                                PrepareRequest.class,
                                Entry.class,
                                call -> TokenAccess.of(
                                        node,
                                        sessions,
                                        call,
                                        access -> prepare(access, call.request().label())))
                        .describedBy(call -> TokenWords.describe(
                                node,
                                sessions,
                                call,
                                token -> "Generate the transport key "
                                        + ChangeSummary.quote(call.request().label()) + " in " + token.name())),
                new Route<>(
                                AdminOperation.TRANSFER_TRUST,
                                TrustRequest.class,
                                Entry.class,
                                call -> publicKey(call.request())
                                        .then(key -> asSecurityOfficer(
                                                call,
                                                access -> trust(
                                                        access,
                                                        key,
                                                        call.request().label()))))
                        .describedBy(call -> publicKey(call.request())
                                .then(key -> TokenWords.describe(
                                        node,
                                        call,
                                        token -> "Trust the transport key " + TransportKeys.fingerprint(key) + " as "
                                                + ChangeSummary.quote(
                                                        call.request().label()) + ": every extractable key of "
                                                + token.name() + " can then be sent to its owner"))));
    }

    private static RouteResult<Keys> list(TokenAccess access) {
        return access.search(TransportKeys.OWN, "")
                .then(own -> access.search(TransportKeys.TRUSTED, "")
                        .then(trusted -> RouteResult.of(new Keys(
                                own.entries().stream().map(Entry::of).toList(),
                                trusted.entries().stream().map(Entry::of).toList()))));
    }

    private static RouteResult<Entry> prepare(TokenAccess access, String label) {
        return NewKeys.identity(label, NewKeys.randomId())
                .then(identity -> existing(
                        access, TransportKeys.OWN, it -> KeyEntry.label(it).equals(label), () -> {
                            Attributes publicKey = identity.toBuilder()
                                    .putAll(TransportKeys.PUBLIC_KEY)
                                    .put(AttributeType.MODULUS_BITS, TransportKeys.BITS)
                                    .build();
                            Attributes privateKey = identity.toBuilder()
                                    .putAll(TransportKeys.PRIVATE_KEY)
                                    .build();
                            return access.ask(session -> new HsmRequest.GenerateKeyPair(
                                            session,
                                            Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                                            Template.of(publicKey),
                                            Template.of(privateKey)))
                                    .then(pair -> RouteResult.of(pair.privateKey()));
                        }));
    }

    private static RouteResult<Entry> trust(TokenAccess access, Attributes key, String label) {
        String fingerprint = TransportKeys.fingerprint(key);
        Predicate<ObjectSummary> clashes = it -> KeyEntry.label(it).equals(label)
                || TransportKeys.fingerprint(it).equals(fingerprint);
        return NewKeys.identity(label, NewKeys.randomId())
                .then(identity -> existing(access, TransportKeys.TRUSTED, clashes, () -> {
                    Attributes trusted = key.toBuilder()
                            .putAll(identity)
                            .putAll(TransportKeys.PUBLIC_KEY)
                            .put(AttributeType.TRUSTED, true)
                            .build();
                    return access.ask(session -> new HsmRequest.CreateObject(session, Template.of(trusted)));
                }))
                .then(entry -> entry.fingerprint().equals(fingerprint)
                        ? RouteResult.of(entry)
                        : RouteResult.refused(
                                ProblemKind.CONFLICT,
                                "The token already trusts another transport key as " + ChangeSummary.quote(label)
                                        + "."));
    }

    /** Creates a key only if none matches, so that a request can be repeated. */
    private static RouteResult<Entry> existing(
            TokenAccess access,
            Attributes kind,
            Predicate<ObjectSummary> matches,
            Supplier<RouteResult<ObjectHandle>> create) {
        return access.search(kind, "")
                .then(found -> found.entries().stream()
                        .filter(matches)
                        .findFirst()
                        .map(RouteResult::of)
                        .orElseGet(() -> create.get().then(access::object)))
                .then(key -> RouteResult.of(Entry.of(key)));
    }

    private static RouteResult<Attributes> publicKey(TrustRequest request) {
        Attributes key;
        try {
            byte[] info = PemText.read("PUBLIC KEY", request.publicKey())
                    .orElseThrow(() -> new Der.MalformedException("no public key"));
            key = KeyTemplates.publicKey(info).toBuilder()
                    .put(AttributeType.PUBLIC_KEY_INFO, Octets.wrap(info))
                    .build();
        } catch (Der.MalformedException e) {
            key = Attributes.NONE;
        }
        if (key.bytes(AttributeType.MODULUS).orElse(Octets.EMPTY).length() * Byte.SIZE < TransportKeys.BITS) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST,
                    "A transport key is an RSA public key of at least " + TransportKeys.BITS + " bits, in PEM.");
        }
        return TransportKeys.fingerprint(key)
                        .equalsIgnoreCase(request.fingerprint().replaceAll("[\\s:]", ""))
                ? RouteResult.of(key)
                : RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The fingerprint is not that of this public key. Ask the receiver for both again.");
    }

    private RouteResult<Entry> asSecurityOfficer(
            ApiCall<TrustRequest> call, Function<TokenAccess, RouteResult<Entry>> next) {
        return SlotResource.inSlot(
                call,
                slot -> ServingNode.hsm(
                        node,
                        hsm -> ServingNode.admin(node, admin -> {
                            OperatorApplication caller =
                                    new OperatorApplication(hsm, call.caller().id());
                            Outcome<SessionHandle> opened = hsm.ask(
                                    caller.next(call.principal(), call.deadlineNanos()),
                                    new HsmRequest.OpenSession(slot, true));
                            return RouteResult.of(opened, Function.identity()).then(handle -> {
                                TokenSession session = new TokenSession(
                                        "",
                                        call.caller().id(),
                                        caller,
                                        handle,
                                        Optional.of(Role.SECURITY_OFFICER),
                                        System.nanoTime());
                                TokenAccess access =
                                        new TokenAccess(hsm, admin, session, call.principal(), call.deadlineNanos());
                                try {
                                    return access.ask(it -> new HsmRequest.Login(
                                                    it,
                                                    Role.SECURITY_OFFICER,
                                                    call.request().soPin().into(hsm.secrets())))
                                            .then(_ -> next.apply(access));
                                } finally {
                                    session.leave(node, call.deadlineNanos());
                                }
                            });
                        })));
    }
}
