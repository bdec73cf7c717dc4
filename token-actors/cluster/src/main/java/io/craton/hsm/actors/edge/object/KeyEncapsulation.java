package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.custody.OpenKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Key encapsulation and decapsulation (PKCS#11 3.2, sections 5.18.8 and 5.18.9). Thread-safe. */
public final class KeyEncapsulation {
    private final ObjectResolver access;
    private final DataPlane data;
    private final ObjectFactory factory;
    private final Supplier<KeyPolicy> keyPolicy;

    public KeyEncapsulation(
            ObjectResolver access, DataPlane data, ObjectFactory factory, Supplier<KeyPolicy> keyPolicy) {
        this.access = access;
        this.data = data;
        this.factory = factory;
        this.keyPolicy = keyPolicy;
    }

    /**
     * The ciphertext is stored with the key and returned from there. A retry generates another secret but finds the
     * first attempt's key, which only the first ciphertext matches.
     */
    public Outcome<EncapsulatedKey> encapsulate(
            Call call, SessionHandle session, OperationSpec use, Template template) {
        return access.openKey(call, session, use.key(), ObjectResolver.Purpose.of(Operation.ENCAPSULATE, use))
                .flatMap(key -> ObjectRules.encapsulated(key.object().attributes(), template))
                .map(attributes -> factory.marked(attributes, use.mechanism(), Operation.ENCAPSULATE))
                .flatMap(attributes -> KeyTransport.wantedBytes(attributes)
                        .flatMap(bytes -> data.protecting(
                                call,
                                session,
                                Operation.ENCAPSULATE,
                                use,
                                bytes,
                                (key, _) -> key.encapsulate(use.mechanism(), use.parameters(), bytes)))
                        .flatMap(made -> factory.receive(
                                call, session, template, with(attributes, made), made.secret(), Optional.empty())))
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
        return KeyTransport.renamed(access.open(call, session, use.key()), KeyTransport::ofUnwrappingKey)
                .map(privateKey -> privateKey.object().attributes())
                .flatMap(privateKey -> ObjectRules.encapsulated(privateKey, template)
                        .flatMap(attributes -> permitted(attributes, privateKey, use.mechanism()))
                        .flatMap(attributes -> KeyTransport.mayReceive(access, call, session, use, attributes))
                        .map(attributes -> factory.marked(
                                attributes, List.of(privateKey), use.mechanism(), Operation.DECAPSULATE)))
                .flatMap(attributes -> KeyTransport.wantedBytes(attributes)
                        .flatMap(bytes -> KeyTransport.renamed(
                                data.withKey(
                                        call,
                                        session,
                                        Operation.DECAPSULATE,
                                        use,
                                        key -> key.decapsulate(use.mechanism(), use.parameters(), ciphertext, bytes)),
                                KeyTransport::ofUnwrappingKey))
                        .flatMap(secret ->
                                factory.receive(call, session, template, attributes, secret, Optional.empty())));
    }

    /** A mechanism that can also unwrap or derive could recover the same key here, so the same rules apply. */
    private Outcome<Attributes> permitted(Attributes key, Attributes privateKey, Mechanism mechanism) {
        Optional<KeyRule> violated = Optional.empty();
        if (mechanism.does(Operation.UNWRAP)) {
            violated = keyPolicy.get().checkUnwrap(key, privateKey, mechanism);
        } else if (mechanism.does(Operation.DERIVE) && mechanism.does(Operation.DECAPSULATE)) {
            violated = ObjectRules.checkDerive(mechanism, List.of(privateKey), key);
        }
        return Outcome.enforce(violated).map(_ -> key);
    }
}
