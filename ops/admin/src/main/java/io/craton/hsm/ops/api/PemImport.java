package io.craton.hsm.ops.api;

import io.craton.hsm.actors.HsmRequest;
import io.craton.hsm.actors.admin.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One import. It creates the private key first, because only the token can compute its public key. If a later step
 * fails, it destroys what it has created. Not thread-safe.
 */
final class PemImport {
    private static final Duration UNDO_TIMEOUT = Duration.ofSeconds(5);

    private final TokenAccess access;
    private final KeyImportResource.ImportRequest request;
    private final PemBundle bundle;
    private final List<ObjectSummary> created = new ArrayList<>();

    PemImport(TokenAccess access, KeyImportResource.ImportRequest request, PemBundle bundle) {
        this.access = access;
        this.request = request;
        this.bundle = bundle;
    }

    RouteResult<KeyImportResource.Imported> run() {
        RouteResult<Boolean> result =
                bundle.privateKey().map(this::withPrivateKey).orElseGet(this::withoutPrivateKey);
        if (result instanceof RouteResult.Refused<Boolean>(Problem problem)) {
            return new RouteResult.Refused<>(undo(problem));
        }
        return RouteResult.of(new KeyImportResource.Imported(
                created.stream().map(object -> KeyEntry.handle(object.object())).toList(),
                created.isEmpty()
                        ? "The token already has these objects."
                        : "Imported "
                                + KeyWords.list(created.stream()
                                        .map(object -> ObjectView.of(object).inWords())
                                        .toList())
                                + "."));
    }

    private Problem undo(Problem problem) {
        TokenAccess late = new TokenAccess(
                access.hsm(), access.admin(), access.session(), System.nanoTime() + UNDO_TIMEOUT.toNanos());
        List<String> left = created.stream()
                .filter(object -> late.ask(session -> new HsmRequest.DestroyObject(session, object.object()))
                        instanceof RouteResult.Refused)
                .map(object -> ObjectView.of(object).inWords())
                .toList();
        return left.isEmpty()
                ? problem
                : Problem.of(
                        ProblemKind.UNAVAILABLE,
                        problem.detail() + " The token may still contain " + KeyWords.list(left) + ".");
    }

    private RouteResult<Boolean> withPrivateKey(Template key) {
        if (request.key() != null) {
            return malformed("To add certificates to a key, leave out the private key.");
        }
        return identity(Optional.empty(), "")
                .then(identity -> keyAttributes(key.attributes(), identity)
                        .then(attributes -> create(Template.of(NewKeys.protectedKey(attributes), key.keyMaterial())))
                        .then(access::object)
                        .then(privateKey -> {
                            Octets publicKey = KeyGroup.bytes(privateKey, AttributeType.PUBLIC_KEY_INFO);
                            return access.having(AttributeType.PUBLIC_KEY_INFO, publicKey)
                                    .then(same -> same.stream()
                                            .filter(it -> KeyGroup.is(it, ObjectClass.PRIVATE_KEY)
                                                    && !it.object().equals(privateKey.object()))
                                            .findFirst()
                                            .map(it -> RouteResult.<Boolean>refused(
                                                    ProblemKind.CONFLICT,
                                                    "The token already has this key: "
                                                            + ObjectView.of(it).inWords() + "."))
                                            .orElseGet(() -> rest(publicKey, identity, true)));
                        }));
    }

    /** Without a key, the first certificate is the one that is meant; the others are its chain. */
    private RouteResult<Boolean> withoutPrivateKey() {
        boolean hasKey = !bundle.publicKey().isEmpty();
        RouteResult<Octets> subject = request.key() == null
                ? RouteResult.of(
                        hasKey
                                ? bundle.publicKey()
                                : bundle.certificates().getFirst().publicKey())
                : access.object(request.key())
                        .then(key -> RouteResult.of(KeyGroup.bytes(key, AttributeType.PUBLIC_KEY_INFO)));
        return subject.then(publicKey -> access.having(AttributeType.PUBLIC_KEY_INFO, publicKey)
                .then(same -> {
                    Optional<ObjectSummary> known = KeyGroup.of(same).stream()
                            .map(KeyGroup::main)
                            .min(Comparator.comparing(
                                    it -> !KeyEntry.handle(it.object()).equals(request.key())));
                    boolean needsKey = hasKey && same.stream().noneMatch(it -> KeyGroup.is(it, ObjectClass.PUBLIC_KEY));
                    return identity(
                                    known,
                                    hasKey
                                            ? ""
                                            : bundle.certificates().getFirst().subject())
                            .then(identity -> rest(publicKey, identity, needsKey));
                }));
    }

    private RouteResult<Attributes> identity(Optional<ObjectSummary> known, String defaultLabel) {
        if (request.label() == null && known.isEmpty() && defaultLabel.isEmpty()) {
            return malformed("A new key needs a label.");
        }
        return NewKeys.identity(
                Objects.requireNonNullElse(
                        request.label(), known.map(KeyEntry::label).orElse(defaultLabel)),
                Objects.requireNonNullElse(
                        request.id(),
                        known.map(it -> KeyGroup.bytes(it, AttributeType.ID).toHex())
                                .orElseGet(NewKeys::randomId)));
    }

    /** Creates the public key and the certificates. */
    private RouteResult<Boolean> rest(Octets publicKey, Attributes identity, boolean needsKey) {
        if (!bundle.publicKey().isEmpty() && !bundle.publicKey().equals(publicKey)) {
            return malformed("The public key belongs to another private key.");
        }
        if (!bundle.certificates().isEmpty()
                && bundle.certificates().stream().noneMatch(it -> it.publicKey().equals(publicKey))) {
            return malformed("No certificate in the text belongs to the key.");
        }
        RouteResult<?> step = needsKey ? publicKey(publicKey, identity) : RouteResult.of(true);
        for (PemBundle.Certificate certificate : bundle.certificates()) {
            step = step.then(_ -> certificate.publicKey().equals(publicKey)
                            ? RouteResult.of(identity)
                            : NewKeys.identity(certificate.subject(), NewKeys.randomId()))
                    .then(own -> certificate(certificate, own));
        }
        return step.then(_ -> RouteResult.of(true));
    }

    private RouteResult<ObjectHandle> publicKey(Octets info, Attributes identity) {
        try {
            return keyAttributes(KeyTemplates.publicKey(info.toByteArray()), identity)
                    .then(attributes -> create(Template.of(attributes)));
        } catch (Der.MalformedException e) {
            return malformed("The public key is malformed.");
        }
    }

    private RouteResult<ObjectHandle> certificate(PemBundle.Certificate certificate, Attributes identity) {
        Attributes same = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(
                        AttributeType.VALUE,
                        certificate.attributes().bytes(AttributeType.VALUE).orElseThrow())
                .build();
        return access.search(same, "")
                .then(found -> found.entries().isEmpty()
                        ? create(Template.of(certificate.attributes().toBuilder()
                                .putAll(identity)
                                .build()))
                        : RouteResult.of(found.entries().getFirst().object()));
    }

    private RouteResult<Attributes> keyAttributes(Attributes key, Attributes identity) {
        KeyType type = key.keyType().orElseThrow();
        return KeyPurpose.parse(request.usage(), type)
                .then(purposes -> RouteResult.of(key.toBuilder()
                        .putAll(identity)
                        .putAll(KeyPurpose.attributes(
                                purposes, key.objectClass().orElseThrow(), type))
                        .build()));
    }

    private RouteResult<ObjectHandle> create(Template template) {
        RouteResult<ObjectHandle> result = access.ask(session -> new HsmRequest.CreateObject(session, template));
        if (result instanceof RouteResult.Refused<ObjectHandle>(Problem problem)
                && Fault.ATTRIBUTE_VALUE_INVALID.name().equals(problem.fault())) {
            return new RouteResult.Refused<>(Problem.of(
                    Fault.ATTRIBUTE_VALUE_INVALID,
                    "The token does not accept the key or certificate: it is invalid, or its size is not supported."));
        }
        return result.then(handle -> {
            created.add(new ObjectSummary(handle, template.attributes()));
            return result;
        });
    }

    private static <R> RouteResult<R> malformed(String detail) {
        return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, detail);
    }
}
