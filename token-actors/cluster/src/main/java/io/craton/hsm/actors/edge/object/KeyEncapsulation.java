package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.custody.OpenKey;
import java.util.List;
import java.util.Optional;

/** Key encapsulation and decapsulation (PKCS#11 3.2, sections 5.18.8 and 5.18.9). Thread-safe. */
public final class KeyEncapsulation {
    private final ObjectResolver access;
    private final DataPlane data;
    private final ObjectFactory factory;

    public KeyEncapsulation(ObjectResolver access, DataPlane data, ObjectFactory factory) {
        this.access = access;
        this.data = data;
        this.factory = factory;
    }

    /**
     * The ciphertext is stored with the key and returned from there. A retry generates another secret but finds the
     * first attempt's key, which only the first ciphertext matches.
     */
    public Outcome<EncapsulatedKey> encapsulate(
            Call call, SessionHandle session, OperationSpec use, Template template) {
        Outcome<Attributes> opened = KeyTransport.attributesOf(
                access.openKey(call, session, use.key(), ObjectResolver.Purpose.of(Operation.ENCAPSULATE, use)));
        if (!(opened instanceof Outcome.Done<Attributes>(Attributes publicKey))) {
            return opened.asRefusal();
        }
        Outcome<Attributes> wanted = access.policies()
                .completed(call, KeyScope.of(session), template, it -> ObjectRules.encapsulated(publicKey, it))
                .map(it -> factory.marked(it, use.mechanism(), Operation.ENCAPSULATE));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Outcome<Integer> length = KeyTransport.wantedBytes(attributes);
        if (!(length instanceof Outcome.Done<Integer>(Integer bytes))) {
            return length.asRefusal();
        }
        DataPlane.Check check = factory.mayStore(call, session, List.of(attributes));
        DataPlane.Computation<OpenKey.Encapsulated> encapsulate =
                (key, _) -> key.encapsulate(use.mechanism(), use.parameters(), bytes);
        return data.checked(call, session, Operation.ENCAPSULATE, use, bytes, check, encapsulate)
                .flatMap(made -> factory.receive(
                        call, session, template, with(attributes, made), made.secret(), Optional.empty()))
                .flatMap(key ->
                        access.open(call, session, key).map(resolved -> new EncapsulatedKey(key, sent(resolved))));
    }

    private static Attributes with(Attributes attributes, OpenKey.Encapsulated made) {
        return attributes.toBuilder()
                .put(AttributeType.CIPHERTEXT, Octets.copyOf(made.ciphertext()))
                .build();
    }

    private static byte[] sent(ObjectResolver.Resolved resolved) {
        return resolved.object()
                .attributes()
                .bytes(AttributeType.CIPHERTEXT)
                .orElseThrow()
                .toByteArray();
    }

    public Outcome<ObjectHandle> decapsulate(
            Call call, SessionHandle session, OperationSpec use, byte[] ciphertext, Template template) {
        Outcome<Attributes> opened = KeyTransport.attributesOf(access.open(call, session, use.key()))
                .mapFault(KeyTransport::ofUnwrappingKey);
        if (!(opened instanceof Outcome.Done<Attributes>(Attributes privateKey))) {
            return opened.asRefusal();
        }
        Outcome<Attributes> wanted = access.policies()
                .completed(call, KeyScope.of(session), template, it -> ObjectRules.encapsulated(privateKey, it))
                .flatMap(it -> permitted(call, session.slot(), it, privateKey, use.mechanism()))
                .flatMap(it -> KeyTransport.mayReceive(access, call, session, use, it))
                .map(it -> factory.marked(it, List.of(privateKey), use.mechanism(), Operation.DECAPSULATE));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        Outcome<Integer> length = KeyTransport.wantedBytes(attributes);
        if (!(length instanceof Outcome.Done<Integer>(Integer bytes))) {
            return length.asRefusal();
        }
        DataPlane.Check check = factory.mayStore(call, session, List.of(attributes));
        DataPlane.Computation<KeyMaterial> decapsulate =
                (key, _) -> key.decapsulate(use.mechanism(), use.parameters(), ciphertext, bytes);
        return data.checked(call, session, Operation.DECAPSULATE, use, 0, check, decapsulate)
                .mapFault(KeyTransport::ofUnwrappingKey)
                .flatMap(secret -> factory.receive(call, session, template, attributes, secret, Optional.empty()));
    }

    /** A mechanism that can also unwrap or derive could recover the same key here, so the same rules apply. */
    private Outcome<Attributes> permitted(
            Call call, SlotId slot, Attributes key, Attributes privateKey, Mechanism mechanism) {
        Outcome<Outcome.Unit> allowed = Outcome.OK;
        if (mechanism.does(Operation.UNWRAP)) {
            allowed =
                    access.policies().enforce(call, slot, it -> it.keyPolicy().checkUnwrap(key, privateKey, mechanism));
        } else if (mechanism.does(Operation.DERIVE) && mechanism.does(Operation.DECAPSULATE)) {
            allowed = Outcome.enforce(ObjectRules.checkDerive(mechanism, List.of(privateKey), key));
        }
        return allowed.map(_ -> key);
    }
}
