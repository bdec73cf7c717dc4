package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Makes the parts of a key from its wrapped or adopted private or secret key, so that they can be stored together. Thread-safe. */
public final class UnwrappedKeys {
    private final KeyTransport transport;
    private final ObjectFactory factory;
    private final Custodians custodians;

    public UnwrappedKeys(KeyTransport transport, ObjectFactory factory, Custodians custodians) {
        this.custodians = custodians;
        this.transport = transport;
        this.factory = factory;
    }

    /** Passes the parts to {@code store}, the main part first, and closes them afterwards. */
    <T> Outcome<T> withDrafts(Call call, KeyRequest.Unwrap request, Function<List<Draft>, Outcome<T>> store) {
        if (!request.key().flag(AttributeType.TOKEN)) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        Outcome<Draft> unwrapped = transport.unwrap(
                call,
                request.session(),
                request.use(),
                request.wrapped().toByteArray(),
                Template.of(request.key()),
                (attributes, value) -> factory.accepted(call, request.session(), attributes, value));
        if (!(unwrapped instanceof Outcome.Done<Draft>(Draft main))) {
            return unwrapped.asRefusal();
        }
        try (main) {
            if (!request.kind().isEmpty()
                    && !KeySpec.describe(main.attributes()).equals(request.kind())) {
                return Outcome.refused(Fault.KEY_SIZE_RANGE);
            }
            return withPublicKey(call, request.scope(), request.publicKey(), main, store);
        }
    }

    /** The same for a key that is in the device already. Like an unwrapped key, it has an unknown past. */
    <T> Outcome<T> adopt(
            Call call, KeyRequest.Adopt request, DeviceBinding device, Function<List<Draft>, Outcome<T>> store) {
        Outcome<Draft> adopted = custodians.of(device).flatMap(custodian -> mainPart(call, request, custodian));
        if (!(adopted instanceof Outcome.Done<Draft>(Draft main))) {
            return adopted.asRefusal();
        }
        try (main) {
            return withPublicKey(call, request.scope(), Successor.counterpart(main.attributes()), main, store);
        }
    }

    private Outcome<Draft> mainPart(Call call, KeyRequest.Adopt request, DeviceCustodian custodian) {
        SessionHandle session = request.session();
        return custodians
                .run(call, session.slot(), Pace.SLOW, () -> custodian.find(request.label(), request.id()))
                .flatMap(found -> adopted(found.attributes(), request.changes())
                        .map(factory::marked)
                        .flatMap(key -> factory.accepted(call, session, key, custodian.adoption(found))));
    }

    private static Outcome<Attributes> adopted(Attributes found, Attributes changes) {
        Attributes key = found.toBuilder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .build();
        return ObjectRules.unwrapped(Attributes.NONE, Template.of(key)).flatMap(it -> ObjectRules.changed(it, changes));
    }

    /** Passes a key to {@code store}, followed by its public key if it has one. */
    <T> Outcome<T> withPublicKey(
            Call call, KeyScope scope, Attributes wanted, Draft main, Function<List<Draft>, Outcome<T>> store) {
        Optional<Octets> info = main.attributes().bytes(AttributeType.PUBLIC_KEY_INFO);
        if (info.isEmpty()) {
            return store.apply(List.of(main));
        }
        Attributes value;
        try {
            value = KeyTemplates.publicKey(info.get().toByteArray());
        } catch (Der.MalformedException e) {
            throw new IllegalStateException("the module has computed a malformed public key", e);
        }
        Template publicKey = Template.of(wanted.toBuilder().putAll(value).build());
        return factory.withDrafts(call, scope, List.of(publicKey), half -> store.apply(List.of(main, half.getFirst())));
    }
}
