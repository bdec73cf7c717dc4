package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.RequiredRights;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.crypto.custody.CheckedKey;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.custody.OpenKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Key wrapping, unwrapping and derivation (PKCS#11 3.2, section 5.18). Thread-safe. */
public final class KeyTransport {
    private final ObjectResolver access;
    private final DataPlane data;
    private final ObjectFactory factory;
    private final Custodians custodians;

    public KeyTransport(ObjectResolver access, DataPlane data, ObjectFactory factory, Custodians custodians) {
        this.access = access;
        this.data = data;
        this.factory = factory;
        this.custodians = custodians;
    }

    public Outcome<byte[]> wrap(Call call, SessionHandle session, OperationSpec use, ObjectHandle key) {
        return access.withKey(
                call,
                session,
                key,
                _ -> Set.of(Right.EXPORT),
                resolved -> access.states()
                        .mayLeave(call, session.slot(), resolved.object())
                        .flatMap(_ -> wrap(call, session, use, resolved)));
    }

    private Outcome<byte[]> wrap(Call call, SessionHandle session, OperationSpec use, ObjectResolver.Resolved key) {
        Attributes leaving = key.object().attributes();
        Outcome<Attributes> opened =
                attributesOf(access.open(call, session, use.key())).mapFault(KeyTransport::ofWrappingKey);
        if (!(opened instanceof Outcome.Done<Attributes>(Attributes wrappingKey))) {
            return opened.asRefusal();
        }
        Outcome<Outcome.Unit> allowed = Outcome.enforce(ObjectRules.checkWrap(leaving, wrappingKey));
        if (!allowed.isDone()) {
            return allowed.asRefusal();
        }
        DataPlane.Check policy = _ -> access.policies()
                .enforce(call, session.slot(), it -> it.keyPolicy().checkWrap(leaving, wrappingKey, use.mechanism()));
        DataPlane.Computation<byte[]> wrap = (usable, _) -> wrap(usable, use, key);
        return data.checked(call, session, Operation.WRAP, use, valueBytes(key.object()), policy, wrap)
                .mapFault(KeyTransport::ofWrappingKey);
    }

    static Outcome<Attributes> attributesOf(Outcome<ObjectResolver.Resolved> opened) {
        return opened.map(key -> key.object().attributes());
    }

    /** A private key counts with the size of its public key, because only the custodian knows that of its encoding. */
    private static long valueBytes(EdgeObject key) {
        return key.attributes().number(AttributeType.VALUE_LEN).orElseGet(() -> (long) key.attributes()
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .orElse(Octets.EMPTY)
                .length());
    }

    private Outcome<byte[]> wrap(OpenKey wrappingKey, OperationSpec use, ObjectResolver.Resolved key) {
        try (KeyMaterial value = key.object().material().orElseThrow()) {
            return wrappingKey.wrap(use.mechanism(), use.parameters(), value);
        }
    }

    public Outcome<ObjectHandle> unwrap(Call call, HsmRequest.UnwrapKey request) {
        SessionHandle session = request.session();
        Template template = request.template();
        return unwrap(
                call,
                session,
                request.use(),
                request.wrapped(),
                template,
                (attributes, value) -> factory.receive(call, session, template, attributes, value, request.creation()));
    }

    /** @param store takes ownership of the value */
    <T> Outcome<T> unwrap(
            Call call,
            SessionHandle session,
            OperationSpec use,
            byte[] wrapped,
            Template template,
            BiFunction<Attributes, KeyMaterial, Outcome<T>> store) {
        Outcome<Attributes> opened =
                attributesOf(access.open(call, session, use.key())).mapFault(KeyTransport::ofUnwrappingKey);
        if (!(opened instanceof Outcome.Done<Attributes>(Attributes unwrappingKey))) {
            return opened.asRefusal();
        }
        Outcome<Attributes> wanted = access.policies()
                .completed(call, KeyScope.of(session), template, it -> ObjectRules.unwrapped(unwrappingKey, it))
                .flatMap(it -> mayReceive(access, call, session, use, it))
                .map(it -> factory.marked(it, List.of(unwrappingKey), use.mechanism(), Operation.UNWRAP));
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        DataPlane.Check check = key -> access.policies()
                .enforce(
                        call,
                        session.slot(),
                        it -> it.keyPolicy().checkUnwrap(attributes, unwrappingKey, use.mechanism()))
                .flatMap(_ ->
                        factory.mayStore(call, session, List.of(attributes)).apply(key));
        DataPlane.Computation<KeyMaterial> unwrap =
                (key, _) -> key.unwrap(use.mechanism(), use.parameters(), wrapped, attributes);
        return data.checked(call, session, Operation.UNWRAP, use, 0, check, unwrap)
                .mapFault(KeyTransport::ofUnwrappingKey)
                .flatMap(value -> store.apply(attributes, value));
    }

    /** Returns {@code received} if the grants allow the key of {@code use} to unwrap or decapsulate such a key. */
    static Outcome<Attributes> mayReceive(
            ObjectResolver access, Call call, SessionHandle session, OperationSpec use, Attributes received) {
        Set<Right> rights = RequiredRights.toReceive(received, use.mechanism());
        return rights.isEmpty()
                ? Outcome.done(received)
                : access.openKey(call, session, use.key(), _ -> rights)
                        .mapFault(KeyTransport::ofUnwrappingKey)
                        .map(_ -> received);
    }

    public Outcome<ObjectHandle> derive(Call call, HsmRequest.DeriveKey request) {
        SessionHandle session = request.session();
        OperationSpec use = request.use();
        Outcome<ObjectResolver.Resolved> opened =
                access.openKey(call, session, use.key(), ObjectResolver.Purpose.of(Operation.DERIVE, use));
        if (!(opened instanceof Outcome.Done<ObjectResolver.Resolved>(ObjectResolver.Resolved base))) {
            return opened.asRefusal();
        }
        return others(call, session, use)
                .flatMap(others -> use.mechanism() == Mechanism.HKDF_DATA
                        ? deriveData(call, request, base, others)
                        : deriveKey(call, request, base, others));
    }

    /** The other keys that the parameters name. Each must allow the same derivation. */
    private Outcome<List<ObjectResolver.Resolved>> others(Call call, SessionHandle session, OperationSpec use) {
        List<ObjectResolver.Resolved> others = new ArrayList<>();
        for (ObjectHandle handle : use.parameters().otherKeys()) {
            Outcome<ObjectResolver.Resolved> opened = other(call, session, use, handle);
            if (!(opened instanceof Outcome.Done<ObjectResolver.Resolved>(ObjectResolver.Resolved other))) {
                return opened.asRefusal();
            }
            others.add(other);
        }
        return Outcome.done(others);
    }

    private Outcome<ObjectResolver.Resolved> other(
            Call call, SessionHandle session, OperationSpec use, ObjectHandle handle) {
        Outcome<ObjectResolver.Resolved> opened = access.openKey(
                call, session, handle, it -> RequiredRights.toDeriveWith(it, use.mechanism(), use.parameters()));
        if (!(opened instanceof Outcome.Done<ObjectResolver.Resolved>(ObjectResolver.Resolved other))) {
            return opened;
        }
        EdgeObject key = other.object();
        return ObjectRules.usable(key.attributes(), Operation.DERIVE, use.mechanism())
                .flatMap(_ -> access.states().permits(call, session.slot(), key, Operation.DERIVE, use))
                .flatMap(_ -> Outcome.enforce(ObjectRules.checkDeriveInput(use.parameters(), key.attributes())))
                .map(_ -> other);
    }

    private Outcome<ObjectHandle> deriveKey(
            Call call,
            HsmRequest.DeriveKey request,
            ObjectResolver.Resolved base,
            List<ObjectResolver.Resolved> others) {
        SessionHandle session = request.session();
        OperationSpec use = request.use();
        Template template = request.template();
        List<Attributes> sources = sources(base, others);
        Function<Template, Outcome<Attributes>> rules =
                it -> ObjectRules.derived(use.mechanism(), base.object().attributes(), it);
        // A key that contains its sources is not made extractable by a default.
        Outcome<Attributes> completed = use.mechanism().inheritsSensitivity()
                ? rules.apply(template)
                : access.policies().completed(call, KeyScope.of(session), template, rules);
        if (!(completed instanceof Outcome.Done<Attributes>(Attributes wanted))) {
            return completed.asRefusal();
        }
        Function<TokenPolicy, Optional<KeyRule>> violated =
                it -> it.keyPolicy().checkDerive(use.mechanism(), sources, wanted);
        Outcome<Outcome.Unit> allowed = Outcome.enforce(ObjectRules.checkDerive(use.mechanism(), sources, wanted))
                .flatMap(_ -> access.policies().enforce(call, session.slot(), violated));
        if (!allowed.isDone()) {
            return allowed.asRefusal();
        }
        Attributes held = ObjectRules.holding(use.mechanism(), sources, wanted);
        Attributes attributes = factory.marked(held, sources, use.mechanism(), Operation.DERIVE);
        return announceCopies(call, session, use, sources)
                .flatMap(_ -> wantedBytes(attributes))
                .flatMap(bytes -> derived(call, request, others, attributes, bytes))
                .flatMap(value -> factory.receive(call, session, template, attributes, value, request.creation()));
    }

    /** A key that contains its sources can be a copy of them with other uses. */
    private Outcome<Outcome.Unit> announceCopies(
            Call call, SessionHandle session, OperationSpec use, List<Attributes> sources) {
        if (!use.mechanism().algorithm().containsBaseKey()) {
            return Outcome.OK;
        }
        List<ObjectHandle> handles = Stream.concat(Stream.of(use.key()), use.parameters().otherKeys().stream())
                .toList();
        Outcome<Outcome.Unit> all = ObjectRules.usable(sources.getFirst(), Operation.DERIVE, use.mechanism());
        for (int i = 0; i < handles.size() && all.isDone(); i++) {
            all = access.states().announceCopy(call, session.slot(), handles.get(i), sources.get(i));
        }
        return all;
    }

    private Outcome<ObjectHandle> deriveData(
            Call call,
            HsmRequest.DeriveKey request,
            ObjectResolver.Resolved base,
            List<ObjectResolver.Resolved> others) {
        SessionHandle session = request.session();
        OperationSpec use = request.use();
        Template template = request.template();
        Outcome<Attributes> wanted = ObjectRules.derivedData(base.object().attributes(), template);
        if (!(wanted instanceof Outcome.Done<Attributes>(Attributes attributes))) {
            return wanted.asRefusal();
        }
        CheckedKey noKey = new CheckedKey(Attributes.NONE, Optional.empty());
        return Outcome.enforce(ObjectRules.checkDerive(use.mechanism(), sources(base, others), attributes))
                .flatMap(_ -> wantedBytes(template.attributes()))
                .flatMap(bytes -> derived(call, request, others, attributes, bytes))
                .flatMap(value -> asData(call, session.slot(), value))
                .map(value ->
                        attributes.toBuilder().put(AttributeType.VALUE, value).build())
                .flatMap(complete -> factory.receive(call, session, template, complete, noKey, request.creation()));
    }

    /** Closes {@code derived}. */
    private Outcome<Octets> asData(Call call, SlotId slot, KeyMaterial derived) {
        try (derived) {
            return custodians
                    .of(slot)
                    .flatMap(custodian -> custodians.run(
                            call,
                            slot,
                            Pace.QUICK,
                            () -> custodian.read(KeyType.GENERIC_SECRET, derived, AttributeType.VALUE)))
                    .map(value -> {
                        try (value) {
                            return value.withBytes(Octets::copyOf);
                        }
                    });
        }
    }

    /** The CKA_VALUE_LEN of a new key, or 0 for the mechanism's full output. */
    static Outcome<Integer> wantedBytes(Attributes key) {
        long bytes = key.number(AttributeType.VALUE_LEN).orElse(0L);
        return bytes < 0 || bytes > ObjectLimits.MAX_VALUE_BYTES
                ? Outcome.refused(Fault.KEY_SIZE_RANGE)
                : Outcome.done((int) bytes);
    }

    /** If this node loses one of the other keys meanwhile, requests them again, like {@link ObjectResolver#withKey}. */
    private Outcome<KeyMaterial> derived(
            Call call,
            HsmRequest.DeriveKey request,
            List<ObjectResolver.Resolved> others,
            Attributes wanted,
            int bytes) {
        SessionHandle session = request.session();
        OperationSpec use = request.use();
        DataPlane.Check check = factory.mayStore(call, session, List.of(wanted));
        List<ObjectResolver.Resolved> present = others;
        while (true) {
            Outcome<KeyMaterial> derived = deriveOnce(call, session, use, present, bytes, check);
            if (present.stream().allMatch(ObjectResolver.Resolved::isValid)) {
                return derived;
            }
            derived.map(value -> {
                value.close();
                return Outcome.Unit.UNIT;
            });
            if (call.remainingNanos() == 0) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
            switch (others(call, session, use)) {
                case Outcome.Refused<List<ObjectResolver.Resolved>> refused -> {
                    return refused.asRefusal();
                }
                case Outcome.Done<List<ObjectResolver.Resolved>>(List<ObjectResolver.Resolved> again) -> {
                    if (!attributesOf(again).equals(attributesOf(others))) {
                        // The new key's permissions were based on the old attributes.
                        return Outcome.refused(Fault.KEY_HANDLE_INVALID);
                    }
                    present = again;
                }
            }
        }
    }

    private static List<Attributes> sources(ObjectResolver.Resolved base, List<ObjectResolver.Resolved> others) {
        return attributesOf(Stream.concat(Stream.of(base), others.stream()).toList());
    }

    private static List<Attributes> attributesOf(List<ObjectResolver.Resolved> keys) {
        return keys.stream().map(key -> key.object().attributes()).toList();
    }

    private Outcome<KeyMaterial> deriveOnce(
            Call call,
            SessionHandle session,
            OperationSpec use,
            List<ObjectResolver.Resolved> others,
            int bytes,
            DataPlane.Check check) {
        List<KeyMaterial> values = others.stream()
                .map(other -> other.object().material().orElseThrow())
                .toList();
        try {
            return data.checked(
                    call,
                    session,
                    Operation.DERIVE,
                    use,
                    bytes,
                    check,
                    (key, _) -> key.derive(use.mechanism(), use.parameters(), values, bytes));
        } finally {
            values.forEach(KeyMaterial::close);
        }
    }

    /** The standard has separate codes for wrapping and unwrapping keys. */
    private static Fault ofWrappingKey(Fault fault) {
        return switch (fault) {
            case OBJECT_HANDLE_INVALID, KEY_HANDLE_INVALID -> Fault.WRAPPING_KEY_HANDLE_INVALID;
            case KEY_TYPE_INCONSISTENT -> Fault.WRAPPING_KEY_TYPE_INCONSISTENT;
            case KEY_SIZE_RANGE -> Fault.WRAPPING_KEY_SIZE_RANGE;
            // The key to wrap is too long, or not a whole number of blocks.
            case DATA_LEN_RANGE -> Fault.KEY_SIZE_RANGE;
            default -> fault;
        };
    }

    static Fault ofUnwrappingKey(Fault fault) {
        return switch (fault) {
            case OBJECT_HANDLE_INVALID, KEY_HANDLE_INVALID -> Fault.UNWRAPPING_KEY_HANDLE_INVALID;
            case KEY_TYPE_INCONSISTENT -> Fault.UNWRAPPING_KEY_TYPE_INCONSISTENT;
            case KEY_SIZE_RANGE -> Fault.UNWRAPPING_KEY_SIZE_RANGE;
            case ENCRYPTED_DATA_INVALID -> Fault.WRAPPED_KEY_INVALID;
            case ENCRYPTED_DATA_LEN_RANGE -> Fault.WRAPPED_KEY_LEN_RANGE;
            default -> fault;
        };
    }
}
