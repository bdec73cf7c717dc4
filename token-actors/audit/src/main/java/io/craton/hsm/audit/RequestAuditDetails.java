package io.craton.hsm.audit;

import static io.craton.hsm.core.audit.AuditAction.detail;

import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditAction.Detail;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The details in the record of a request. One without a case here has its slot, and its mechanism and key. */
final class RequestAuditDetails {
    private RequestAuditDetails() {}

    static AuditAction of(HsmRequest<?> request, RequestDescription description, RecordNames names) {
        AuditAction act = withoutEdits(request, description, names);
        return request instanceof HsmRequest.Creating<?> it
                ? act.with(EditDetail.of(it.creation().map(KeyCreation::edits).orElse(List.of())))
                : act;
    }

    private static AuditAction withoutEdits(HsmRequest<?> request, RequestDescription description, RecordNames names) {
        if (request instanceof HsmRequest.WithKey it) {
            AuditAction act = AuditAction.of(
                    description.action(),
                    detail("mechanism", it.use().mechanism()),
                    detail("slot", it.session().slot().value()),
                    detail("key", it.use().key()));
            return act.with(ofKeyUse(it));
        }
        if (request instanceof KeyRequest.Changing it) {
            return KeyAuditDetails.of(it, description.action(), names);
        }
        SessionHandle session = description.session();
        SlotId slot = session == null ? description.slot() : session.slot();
        AuditAction act = slot == null
                ? AuditAction.of(description.action())
                : AuditAction.of(description.action(), detail("slot", slot.value()));
        return act.with(ofOther(request, names));
    }

    private static List<Detail> ofKeyUse(HsmRequest.WithKey request) {
        return switch (request) {
            case HsmRequest.Sign _ -> List.of(); // The most frequent request does not pass the other cases.
            case HsmRequest.BeginOperation r -> List.of(detail("use", r.operation()), number(r.operationNumber()));
            case HsmRequest.WrapKey r -> List.of(object(r.key()));
            case HsmRequest.UnwrapKey r -> List.of(set(r.template()));
            case HsmRequest.DeriveTlsKeys r -> List.of(set(r.template()));
            case HsmRequest.EncapsulateKey r -> List.of(set(r.template()));
            case HsmRequest.DecapsulateKey r -> List.of(set(r.template()));
            case HsmRequest.DeriveKey r -> {
                List<ObjectHandle> others = r.use().parameters().otherKeys();
                yield others.isEmpty()
                        ? List.of(set(r.template()))
                        : List.of(set(r.template()), detail("other_keys", new AuditAction.Handles(others)));
            }
            case KeyRequest.Unwrap r when r.predecessor().isEmpty() -> List.of(set(Template.of(r.key())));
            case HsmRequest.WithKey _ -> List.of();
        };
    }

    private static List<Detail> ofOther(HsmRequest<?> request, RecordNames names) {
        return switch (request) {
            case HsmRequest.DigestKey r -> List.of(detail("key", r.key()), number(r.operationNumber()));
            case HsmRequest.RequestAccess r -> List.of(detail("key", r.key()));
            case HsmRequest.FinishOperation r -> List.of(number(r.operationNumber()));
            case HsmRequest.FinishVerify r -> List.of(number(r.operationNumber()));
            case HsmRequest.GetAttributes r -> List.of(object(r.object()));
            case HsmRequest.GetPublicAttributes r -> List.of(object(r.object()));
            case HsmRequest.DestroyObject r -> List.of(object(r.object()));
            case HsmRequest.Login r -> List.of(detail("role", r.role()));
            case HsmRequest.LoginWithoutPin _ -> List.of(detail("role", Role.USER), detail("unattended", true));
            case HsmRequest.LoginForUse r -> List.of(detail("key", r.key()), detail("use", r.use()));
            case HsmRequest.CreateObject r -> List.of(set(r.template()));
            case HsmRequest.CreateObjects r -> List.of(flags(r.templates()));
            case HsmRequest.CopyObject r -> List.of(detail("source", r.source()), set(r.changes()));
            case HsmRequest.SetAttributes r ->
                Stream.concat(
                                Stream.of(object(r.object()), set(r.changes())),
                                names.changedBy(r.changes().attributes()).stream())
                        .toList();
            case HsmRequest.GenerateKey r -> generation(r.mechanism(), r.template());
            case HsmRequest.DerivePasswordKey r -> generation(Mechanism.PKCS5_PBKD2, r.template());
            case HsmRequest.GenerateKeyPair r -> generation(r.mechanism(), r.privateTemplate());
            case KeyRequest.Configure r -> KeyAuditDetails.of(r.change());
            case KeyRequest.Adopt r -> names.original(r.label(), r.id());
            case KeyRequest.StatefulSigning r ->
                r.change().stream().map(it -> detail("enabled", it)).toList();
            case HsmRequest<?> _ -> List.of();
        };
    }

    /** What the record of a successful change adds: the objects that it has created or changed. */
    static List<Detail> ofResult(HsmRequest<?> request, Object result) {
        return switch (result) {
            case ObjectHandle created -> List.of(object(created));
            case KeyPairHandles pair ->
                List.of(detail("public_key", pair.publicKey()), detail("private_key", pair.privateKey()));
            case EncapsulatedKey it -> List.of(object(it.key()));
            case TlsKeys it -> objects(it.keys());
            case List<?> created ->
                objects(created.stream().map(ObjectHandle.class::cast).toList());
            case KeyChangeResult it
            when request instanceof KeyRequest.Changing changing -> KeyAuditDetails.result(changing, it);
            default -> List.of();
        };
    }

    /** Decides by the result, because the template of a source key can also set CKA_TOKEN. */
    static boolean changedOnlySessionObjects(HsmRequest<?> request, Object result) {
        return switch (result) {
            case ObjectHandle created -> created.isSessionObject();
            case KeyPairHandles pair ->
                pair.publicKey().isSessionObject() && pair.privateKey().isSessionObject();
            case TlsKeys it -> it.keys().stream().allMatch(ObjectHandle::isSessionObject);
            default ->
                request instanceof HsmRequest.DestroyObject it && it.object().isSessionObject();
        };
    }

    /** The template of a creation. A refused one has no object whose name the record could show. */
    static Attributes toCreate(HsmRequest<?> request) {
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

    private static List<Detail> generation(Mechanism mechanism, Template template) {
        return List.of(detail("mechanism", mechanism), set(template));
    }

    private static List<Detail> objects(List<ObjectHandle> objects) {
        return List.of(detail("objects", new AuditAction.Handles(objects)));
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
    static Detail set(Template template) {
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
