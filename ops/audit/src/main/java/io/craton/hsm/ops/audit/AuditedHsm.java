package io.craton.hsm.ops.audit;

import static io.craton.hsm.core.audit.Act.detail;

import io.craton.hsm.actors.access.GuardedHsm;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Act.Detail;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records in the audit log every request that changes a token, uses a key or reads key material. A change is answered
 * only after its record is on disk, unless it only creates or destroys session objects and reveals no key material.
 * Queries, sessions, random bytes and digests of data are recorded only if they are denied. Thread-safe.
 */
public final class AuditedHsm extends ForwardingHsm {
    private final Recorder recorder;

    public AuditedHsm(HsmService next, Recorder recorder) {
        super(next);
        this.recorder = recorder;
    }

    @Override
    @SuppressWarnings("unchecked") // Every case returns the outcome of the request itself, or a refusal.
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        return (Outcome<R>) audit(call, request);
    }

    private Outcome<?> audit(Call call, HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.Sign r -> use(call, r, keyUse("Sign", r.session(), r.use()));
            case HsmRequest.Verify r -> use(call, r, keyUse("Verify", r.session(), r.use()));
            case HsmRequest.Encrypt r -> use(call, r, keyUse("Encrypt", r.session(), r.use()));
            case HsmRequest.Decrypt r -> use(call, r, keyUse("Decrypt", r.session(), r.use()));
            case HsmRequest.SignRecover r -> use(call, r, keyUse("SignRecover", r.session(), r.use()));
            case HsmRequest.VerifyRecover r -> use(call, r, keyUse("VerifyRecover", r.session(), r.use()));
            case HsmRequest.BeginOperation r -> begin(call, r);
            case HsmRequest.DigestKey r ->
                use(call, r, inSession("DigestKey", r.session(), detail("key", r.key()), number(r.operationNumber())));
            case HsmRequest.FinishOperation r ->
                use(call, r, inSession("Finish", r.session(), number(r.operationNumber())));
            case HsmRequest.FinishVerify r ->
                use(call, r, inSession("Finish", r.session(), number(r.operationNumber())));

            case HsmRequest.ListTokens _,
                    HsmRequest.GetToken _,
                    HsmRequest.OpenSession _,
                    HsmRequest.CloseSession _,
                    HsmRequest.ParkSession _,
                    HsmRequest.ResumeSession _,
                    HsmRequest.CloseAllSessions _,
                    HsmRequest.GetSession _,
                    HsmRequest.FindObjects _,
                    HsmRequest.CheckObject _,
                    HsmRequest.Digest _,
                    HsmRequest.GenerateRandom _,
                    HsmRequest.UpdateOperation _,
                    HsmRequest.PresentReceipts _,
                    HsmRequest.CancelOperation _ -> query(call, request);
            case HsmRequest.GetPublicAttributes r ->
                query(call, r, () -> inSession("GetAttributeValue", r.session(), object(r.object())));

            case KeyRequest.Changing r -> change(call, r, KeyActs.of(r), done -> KeyActs.result(r, done), _ -> false);
            case KeyRequest.Unwrap r -> unwrap(call, r);
            case KeyRequest.Adopt r ->
                change(
                        call,
                        r,
                        inSession("AdoptKey", r.session()).with(recorder.names().original(r.label(), r.id())),
                        created -> List.of(handles("objects", created)),
                        _ -> false);
            case KeyRequest.StatefulSigning r
            when r.change().isPresent() ->
                change(
                        call,
                        r,
                        onToken(
                                "SetStatefulSigning",
                                r.slot(),
                                detail("enabled", r.change().get())));
            case KeyRequest<?> r ->
                query(call, r, () -> onToken("ReadKeys", r.scope().slot()));
            case HsmRequest.InitToken r -> change(call, r, onToken("InitToken", r.slot()));
            case HsmRequest.InitPin r -> change(call, r, inSession("InitPIN", r.session()));
            case HsmRequest.SetPin r -> change(call, r, inSession("SetPIN", r.session()));
            case HsmRequest.Login r -> change(call, r, inSession("Login", r.session(), detail("role", r.role())));
            case HsmRequest.LoginWithoutPin r ->
                change(call, r, inSession("Login", r.session(), detail("role", Role.USER), detail("unattended", true)));
            case HsmRequest.LoginForUse r ->
                change(call, r, inSession("Login", r.session(), detail("key", r.key()), detail("use", r.use())));
            case HsmRequest.Logout r -> change(call, r, inSession("Logout", r.session()));

            case HsmRequest.CreateObject r ->
                create(call, r, inSession("CreateObject", r.session(), set(r.template())));
            case HsmRequest.CreateObjects r ->
                change(
                        call,
                        r,
                        inSession("CreateObject", r.session(), flags(r.templates())),
                        created -> List.of(handles("objects", created)),
                        _ -> false);
            case HsmRequest.CopyObject r ->
                createDurably(
                        call, r, inSession("CopyObject", r.session(), detail("source", r.source()), set(r.changes())));
            case HsmRequest.DestroyObject r ->
                change(
                        call,
                        r,
                        inSession("DestroyObject", r.session(), object(r.object())),
                        _ -> List.of(),
                        _ -> r.object().isSessionObject());
            case HsmRequest.SetAttributes r ->
                change(
                        call,
                        r,
                        inSession("SetAttributeValue", r.session(), object(r.object()), set(r.changes()))
                                .with(recorder.names().changedBy(r.changes().attributes())));
            case HsmRequest.GetAttributes r -> getAttributes(call, r);

            case HsmRequest.GenerateKey r ->
                create(call, r, generation("GenerateKey", r.session(), r.mechanism(), r.template()));
            case HsmRequest.DerivePasswordKey r ->
                create(call, r, generation("GenerateKey", r.session(), Mechanism.PKCS5_PBKD2, r.template()));
            case HsmRequest.GenerateKeyPair r ->
                change(
                        call,
                        r,
                        generation("GenerateKeyPair", r.session(), r.mechanism(), r.privateTemplate()),
                        pair -> List.of(
                                detail("public_key", pair.publicKey()), detail("private_key", pair.privateKey())),
                        pair -> pair.publicKey().isSessionObject()
                                && pair.privateKey().isSessionObject());
            case HsmRequest.WrapKey r -> change(call, r, keyUse("WrapKey", r.session(), r.use(), object(r.key())));
            case HsmRequest.UnwrapKey r ->
                create(call, r, keyUse("UnwrapKey", r.session(), r.use(), set(r.template())));
            case HsmRequest.DeriveKey r -> derive(call, r);
            case HsmRequest.DeriveTlsKeys r ->
                change(
                        call,
                        r,
                        keyUse("DeriveKey", r.session(), r.use(), set(r.template())),
                        derived -> List.of(handles("objects", derived.keys())),
                        derived -> derived.keys().stream().allMatch(ObjectHandle::isSessionObject));
            case HsmRequest.EncapsulateKey r ->
                change(
                        call,
                        r,
                        keyUse("EncapsulateKey", r.session(), r.use(), set(r.template())),
                        encapsulated -> List.of(object(encapsulated.key())),
                        // The ciphertext reveals the key to the holder of the private key.
                        _ -> false);
            case HsmRequest.DecapsulateKey r ->
                create(call, r, keyUse("DecapsulateKey", r.session(), r.use(), set(r.template())));
        };
    }

    @Override
    public ApplicationTicket admit(Peer peer) {
        ApplicationTicket ticket = next.admit(peer);
        recorder.admitted(ticket.application(), peer);
        return ticket;
    }

    /** A request that is recorded only if it is denied. */
    private <R> Outcome<R> query(Call call, HsmRequest<R> request, Supplier<Act> act) {
        Outcome<R> outcome = next.ask(call, request);
        if (Denial.of(outcome).isPresent()) {
            var _ = recorder.recordedAsDenied(call, act.get(), outcome);
        }
        return outcome;
    }

    private <R> Outcome<R> query(Call call, HsmRequest<R> request) {
        return query(call, request, () -> {
            String name = request.getClass().getSimpleName();
            return GuardedHsm.slotOf(request).map(slot -> onToken(name, slot)).orElseGet(() -> Act.of(name));
        });
    }

    private <R> Outcome<R> use(Call call, HsmRequest<R> request, Act act) {
        return recorder.use(call, act, () -> next.ask(call, request));
    }

    private <R> Outcome<R> change(Call call, HsmRequest<R> request, Act act) {
        return change(call, request, act, _ -> List.of(), _ -> false);
    }

    private Outcome<ObjectHandle> create(Call call, HsmRequest<ObjectHandle> request, Act act) {
        return change(call, request, act, created -> List.of(object(created)), ObjectHandle::isSessionObject);
    }

    /** For objects that contain an existing key, or readable bytes derived from one. */
    private Outcome<ObjectHandle> createDurably(Call call, HsmRequest<ObjectHandle> request, Act act) {
        return change(call, request, act, created -> List.of(object(created)), _ -> false);
    }

    private Outcome<List<ObjectHandle>> unwrap(Call call, KeyRequest.Unwrap request) {
        Act act = keyUse("UnwrapKey", request.session(), request.use(), set(Template.of(request.key())))
                .with(request.predecessor().stream()
                        .map(it -> detail("predecessor", it.key()))
                        .toList());
        return change(call, request, act, created -> List.of(handles("objects", created)), _ -> false);
    }

    private Outcome<ObjectHandle> derive(Call call, HsmRequest.DeriveKey request) {
        OperationSpec use = request.use();
        Act act = keyUse("DeriveKey", request.session(), use, set(request.template()))
                .with(otherKeys(use));
        return use.mechanism() == Mechanism.HKDF_DATA ? createDurably(call, request, act) : create(call, request, act);
    }

    /**
     * @param describeResult adds details of a successful result to the record
     * @param mayLag decides by the result, because the template of a source key can also set CKA_TOKEN
     */
    private <R> Outcome<R> change(
            Call call, HsmRequest<R> request, Act act, Function<R, List<Detail>> describeResult, Predicate<R> mayLag) {
        return recorder.change(
                call,
                act,
                () -> recorder.names().changedBy(toCreate(request)),
                describeResult,
                mayLag,
                () -> next.ask(call, request),
                request::close);
    }

    /** The template of a creation. A refused one has no object whose name the record could show. */
    private static Attributes toCreate(HsmRequest<?> request) {
        return switch (request) {
            case HsmRequest.CreateObject r -> r.template().attributes();
            case HsmRequest.CreateObjects r
            when !r.templates().isEmpty() -> r.templates().getFirst().attributes();
            case HsmRequest.GenerateKey r -> r.template().attributes();
            case HsmRequest.GenerateKeyPair r -> r.privateTemplate().attributes();
            case HsmRequest.UnwrapKey r -> r.template().attributes();
            case KeyRequest.Unwrap r -> r.key();
            case HsmRequest.DeriveKey r -> r.template().attributes();
            case HsmRequest<?> _ -> Attributes.NONE;
        };
    }

    /** A multi-part operation with a key is recorded before it produces output. Its updates are not recorded. */
    private Outcome<Unit> begin(Call call, HsmRequest.BeginOperation request) {
        if (request.use().key().equals(OperationSpec.NO_KEY)) {
            return query(call, request);
        }
        Operation operation = request.operation();
        Act act = keyUse(
                "Begin", request.session(), request.use(), detail("use", operation), number(request.operationNumber()));
        return use(call, request, act);
    }

    /** Only reads of key material and secrets are recorded, and the value is returned only after the record is written. */
    private Outcome<List<AttributeAnswer>> getAttributes(Call call, HsmRequest.GetAttributes request) {
        Supplier<Act> asked = () -> inSession("GetAttributeValue", request.session(), object(request.object()));
        return query(call, request, asked).flatMap(answers -> {
            String read = IntStream.range(0, answers.size())
                    .filter(i -> answers.get(i) instanceof AttributeAnswer.Material
                            // Operators ask for this attribute only to read a secret.
                            || (((call.principal() instanceof Principal.Operator
                                                    && request.types().get(i) == AttributeType.VALUE)
                                            || request.readsSecret())
                                    && answers.get(i) instanceof AttributeAnswer.Value))
                    .mapToObj(i -> request.types().get(i).toString())
                    .collect(Collectors.joining(" "));
            if (read.isEmpty() || recorder.reveal(call, asked.get().with(List.of(detail("read", read))))) {
                return Outcome.done(answers);
            }
            answers.forEach(AuditedHsm::discard);
            return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
        });
    }

    private static void discard(AttributeAnswer unsent) {
        if (unsent instanceof AttributeAnswer.Material(Secret value)) {
            value.close();
        }
    }

    private static Act onToken(String name, SlotId slot, Detail... more) {
        return Act.of(name, detail("slot", slot.value())).with(List.of(more));
    }

    private static Act inSession(String name, SessionHandle session, Detail... more) {
        return onToken(name, session.slot(), more);
    }

    private static Act generation(String name, SessionHandle session, Mechanism mechanism, Template template) {
        return inSession(name, session, detail("mechanism", mechanism), set(template));
    }

    private static Act keyUse(String name, SessionHandle session, OperationSpec use, Detail... more) {
        return Act.of(
                        name,
                        detail("mechanism", use.mechanism()),
                        detail("slot", session.slot().value()),
                        detail("key", use.key()))
                .with(List.of(more));
    }

    /** The keys besides the base key that go into a derivation. */
    private static List<Detail> otherKeys(OperationSpec use) {
        List<ObjectHandle> others = use.parameters().otherKeys();
        return others.isEmpty() ? List.of() : List.of(handles("other_keys", others));
    }

    private static Detail handles(String name, List<ObjectHandle> objects) {
        return detail(name, new Act.Handles(objects));
    }

    private static Detail object(ObjectHandle object) {
        return detail("object", object);
    }

    private static Detail number(long operationNumber) {
        return detail("number", operationNumber);
    }

    /** Lists the flags that each of several templates sets to true, which say what its key may do. */
    private static Detail flags(List<Template> templates) {
        return detail(
                "flags",
                templates.stream()
                        .map(Template::attributes)
                        .map(given -> given.asMap().keySet().stream()
                                .filter(type -> type.kind() == AttributeType.Kind.FLAG && given.flag(type))
                                .map(AttributeType::name)
                                .collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(", ")));
    }

    /** Lists the attributes that a template sets. Only flags, which say what a key may do, include their value. */
    private static Detail set(Template template) {
        StringBuilder all = new StringBuilder(128);
        template.attributes().forEach((type, value) -> {
            all.append(' ').append(type);
            if (value instanceof AttributeValue.Flag(boolean flag)) {
                all.append('=').append(flag);
            }
        });
        template.keyMaterial().keySet().forEach(type -> all.append(' ').append(type));
        return detail("set", all.isEmpty() ? "" : all.substring(1));
    }
}
