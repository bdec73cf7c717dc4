package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.gateway.wire.Cko;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;

/** Key management requests (PKCS#11 3.2, section 5.18). Thread-safe. */
final class KeyRequests {
    private static final Reply.KeyFacts NO_FACTS = new Reply.KeyFacts(0, 0, 0, 0, false, 0);

    private final HsmService hsm;
    private final TemplateReader templates;

    KeyRequests(HsmService hsm, TemplateReader templates) {
        this.hsm = hsm;
        this.templates = templates;
    }

    Outcome<Reply> generate(Call call, Request.GenerateKey request) {
        SessionHandle session = new SessionHandle(request.session());
        return mechanism(request.mechanism(), Operation.GENERATE)
                .flatMap(mechanism -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(call, new HsmRequest.GenerateKey(session, mechanism, template))))
                .map(object -> new Reply.GenerateKey(object.value()));
    }

    Outcome<Reply> fromPassword(Call call, Request.PasswordKey request) {
        Hash hash = HashNumbers.ofPassword(request.prf());
        if (hash == null) {
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
        MechanismParameters.Password parameters =
                new MechanismParameters.Password(hash, MechanismReader.octets(request.salt()), request.iterations());
        return Mechanism.PKCS5_PBKD2.takes(parameters)
                ? templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call,
                                new HsmRequest.DerivePasswordKey(
                                        new SessionHandle(request.session()),
                                        parameters,
                                        hsm.secrets().take(request.password().copy()),
                                        template)))
                        .map(object -> new Reply.PasswordKey(object.value()))
                : Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
    }

    Outcome<Reply> generatePair(Call call, Request.GenerateKeyPair request) {
        return mechanism(request.mechanism(), Operation.GENERATE_KEY_PAIR)
                .flatMap(mechanism -> templates
                        .read(request.publicTemplate(), ObjectClass.PUBLIC_KEY)
                        .flatMap(publicTemplate -> generatePair(call, request, mechanism, publicTemplate)));
    }

    private Outcome<Reply> generatePair(
            Call call, Request.GenerateKeyPair request, Mechanism mechanism, Template publicTemplate) {
        SessionHandle session = new SessionHandle(request.session());
        Outcome<Template> privateTemplate = templates.read(request.privateTemplate(), ObjectClass.PRIVATE_KEY);
        if (!privateTemplate.isDone()) {
            publicTemplate.close();
        }
        return privateTemplate
                .flatMap(template ->
                        hsm.ask(call, new HsmRequest.GenerateKeyPair(session, mechanism, publicTemplate, template)))
                .map(pair -> new Reply.GenerateKeyPair(
                        pair.publicKey().value(), pair.privateKey().value()));
    }

    Outcome<Reply> wrap(Call call, Request.WrapKey request) {
        return use(request.mechanism(), request.wrappingKey())
                .flatMap(use -> hsm.ask(
                        call,
                        new HsmRequest.WrapKey(
                                new SessionHandle(request.session()), use, new ObjectHandle(request.key()))))
                .map(wrapped -> new Reply.WrapKey(Slice.of(wrapped)));
    }

    Outcome<Reply> unwrap(Call call, Request.UnwrapKey request) {
        return use(request.mechanism(), request.unwrappingKey())
                .flatMap(use -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call,
                                new HsmRequest.UnwrapKey(
                                        new SessionHandle(request.session()),
                                        use,
                                        request.data().copy(),
                                        template))))
                .map(object -> {
                    Reply.KeyFacts facts = factsOfNewKey(call, request.session(), object);
                    return new Reply.UnwrapKey(object.value(), facts.keyType(), facts.usage(), facts.sizeBytes());
                });
    }

    Outcome<Reply> derive(Call call, Request.DeriveKey request) {
        return use(request.mechanism(), request.baseKey())
                .flatMap(use -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call, new HsmRequest.DeriveKey(new SessionHandle(request.session()), use, template))))
                .map(object -> {
                    Reply.KeyFacts facts = factsOfNewKey(call, request.session(), object);
                    return new Reply.DeriveKey(object.value(), facts.keyType(), facts.usage(), facts.sizeBytes());
                });
    }

    /** Only for session keys: they are usually used at once, and this node has them without asking the leader. */
    private Reply.KeyFacts factsOfNewKey(Call call, long session, ObjectHandle key) {
        return key.isSessionObject()
                        && hsm.ask(call, new HsmRequest.GetPublicAttributes(new SessionHandle(session), key))
                                        .flatMap(KeyFactsWriter::write)
                                instanceof Outcome.Done<Reply>(Reply.KeyFacts facts)
                        && facts.objectClass() == Cko.SECRET_KEY
                        && facts.limited() == 0
                        && !facts.alwaysAuthenticate()
                ? facts
                : NO_FACTS;
    }

    Outcome<Reply> deriveTls(Call call, Request.DeriveTlsKeys request) {
        return use(request.mechanism(), request.baseKey())
                .flatMap(use -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call,
                                new HsmRequest.DeriveTlsKeys(new SessionHandle(request.session()), use, template))))
                .map(made -> new Reply.DeriveTlsKeys(
                        made.keys().stream().mapToLong(ObjectHandle::value).toArray(), Slice.of(made.open())));
    }

    Outcome<Reply> encapsulate(Call call, Request.EncapsulateKey request) {
        return use(request.mechanism(), request.publicKey())
                .flatMap(use -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call,
                                new HsmRequest.EncapsulateKey(new SessionHandle(request.session()), use, template))))
                .map(made -> new Reply.EncapsulateKey(made.key().value(), Slice.of(made.ciphertext())));
    }

    Outcome<Reply> decapsulate(Call call, Request.DecapsulateKey request) {
        return use(request.mechanism(), request.privateKey())
                .flatMap(use -> templates
                        .read(request.template(), ObjectClass.SECRET_KEY)
                        .flatMap(template -> hsm.ask(
                                call,
                                new HsmRequest.DecapsulateKey(
                                        new SessionHandle(request.session()),
                                        use,
                                        request.ciphertext().copy(),
                                        template))))
                .map(object -> new Reply.DecapsulateKey(object.value()));
    }

    private static Outcome<OperationSpec> use(Wire.MechanismUse mechanism, long key) {
        return MechanismReader.read(mechanism)
                .map(read -> new OperationSpec(read.mechanism(), read.parameters(), new ObjectHandle(key)));
    }

    private static Outcome<Mechanism> mechanism(Wire.MechanismUse use, Operation operation) {
        return MechanismReader.read(use)
                .flatMap(read -> read.mechanism().does(operation)
                        ? Outcome.done(read.mechanism())
                        : Outcome.refused(Fault.MECHANISM_INVALID));
    }
}
