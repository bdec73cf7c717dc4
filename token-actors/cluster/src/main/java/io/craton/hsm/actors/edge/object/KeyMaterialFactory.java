package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.crypto.custody.KeyCustodian;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The only way in which the edge gets the material of a new key. If the key goes into a device, it first commits an
 * intent, which it releases when the request ends. Callers check the grants before. Thread-safe.
 */
public final class KeyMaterialFactory {
    /** @param owner present for a session key */
    private record Intent(SlotId slot, DeviceBinding device, String label, Optional<EdgeSession> owner) {}

    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final Custodians custodians;

    /** Only the thread of a call uses its list. */
    private final Map<Call, List<Intent>> open = new ConcurrentHashMap<>();

    public KeyMaterialFactory(TokenClient tokens, SessionRegistry registry, Custodians custodians) {
        this.tokens = tokens;
        this.registry = registry;
        this.custodians = custodians;
    }

    /** The caller has found its session. */
    boolean usesDevice(KeyScope scope) {
        return custodians.deviceOf(scope).isPresent();
    }

    /** For a caller that is not the token's user, it asks the token's leader. */
    private Outcome<Optional<DeviceBinding>> deviceOf(Call call, KeyScope scope) {
        if (scope.session().isPresent()) {
            return registry.session(call, scope.session().get())
                    .map(it -> it.token().device());
        }
        if (scope.canBeUser()) {
            return Outcome.done(custodians.deviceOf(scope));
        }
        return tokens.ask(call, scope.slot(), to -> new TokenMessage.View(Optional.empty(), to))
                .map(it -> it.view().device())
                .mapFault(_ -> tokens.noAnswerFault(scope.slot()));
    }

    /**
     * @param key the attributes of the new key; of a pair, those of the private key
     * @param work generates, imports or accepts this one key
     */
    <T> Outcome<T> make(Call call, KeyScope scope, Attributes key, Pace pace, Function<KeyCustodian, Outcome<T>> work) {
        Outcome<Optional<DeviceBinding>> bound = deviceOf(call, scope);
        if (!(bound instanceof Outcome.Done<Optional<DeviceBinding>>(Optional<DeviceBinding> device))) {
            return bound.asRefusal();
        }
        Outcome<KeyCustodian> found = custodians.of(device);
        if (!(found instanceof Outcome.Done<KeyCustodian>(KeyCustodian custodian))) {
            return found.asRefusal();
        }
        var creation = custodian.plan(key).orElse(null);
        if (creation == null) {
            return custodians.run(call, device, pace, () -> work.apply(custodian));
        }
        return custodians
                .requireUp(device.orElseThrow())
                .flatMap(_ -> ownerOf(call, scope, key))
                .map(owner -> new Intent(scope.slot(), device.orElseThrow(), creation.label(), owner))
                .flatMap(intent -> create(call, intent, pace, () -> work.apply(creation.custodian())));
    }

    /**
     * A copy shares the material of its source. The ledger counts only the copies among token objects, and a value that
     * is in software must not pass for a key in the device.
     */
    Outcome<Attributes> mayCopy(Call call, SlotId slot, EdgeObject source, Attributes copy) {
        if (copy.keyType().isEmpty()
                || (copy.flag(AttributeType.TOKEN) && source.attributes().flag(AttributeType.TOKEN))) {
            return Outcome.done(copy);
        }
        return custodians.of(slot).flatMap(custodian -> {
            boolean isInDevice =
                    source.deviceEntry().isPresent() || custodian.plan(copy).isPresent();
            return isInDevice ? Outcome.refused(KeyRefusal.DEVICE_COPY) : Outcome.done(copy);
        });
    }

    private Outcome<Optional<EdgeSession>> ownerOf(Call call, KeyScope scope, Attributes key) {
        return key.flag(AttributeType.TOKEN)
                ? Outcome.done(Optional.empty())
                : registry.session(call, scope.session().orElseThrow()).map(Optional::of);
    }

    private <T> Outcome<T> create(Call call, Intent intent, Pace pace, Supplier<Outcome<T>> work) {
        LedgerCommand intend = new LedgerCommand.Intend(
                intent.label(),
                intent.device(),
                TimeUnit.NANOSECONDS.toMillis(call.remainingNanos()),
                intent.owner().map(EdgeSession::handle));
        Outcome<?> recorded = tokens.ask(call, intent.slot(), to -> new TokenMessage.ChangeLedger(intend, to));
        if (!recorded.isDone()) {
            return recorded.asRefusal();
        }
        Outcome<T> made = custodians.run(call, Optional.of(intent.device()), pace, work);
        if (made.isDone()) {
            open.computeIfAbsent(call, _ -> new ArrayList<>()).add(intent);
        } else {
            tokens.release(intent.slot(), intent.device(), intent.label());
        }
        return made;
    }

    /**
     * Releases the intents of a request. The leader knows whether a token key was stored. A session key is kept unless
     * this node is certain that it was not; the end of the session then removes it.
     */
    public void ended(Call call, Outcome<?> outcome) {
        List<Intent> intents = open.isEmpty() ? null : open.remove(call);
        if (intents == null) {
            return;
        }
        boolean isInDoubt = outcome instanceof Outcome.Refused<?>(Fault fault, var _)
                && (fault == Fault.DEVICE_ERROR || fault == Fault.NO_MAJORITY);
        for (Intent intent : intents) {
            if (intent.owner()
                    .map(owner -> !isInDoubt && owner.lacksDeviceKey(intent.label()))
                    .orElse(true)) {
                tokens.release(intent.slot(), intent.device(), intent.label());
            }
        }
    }
}
