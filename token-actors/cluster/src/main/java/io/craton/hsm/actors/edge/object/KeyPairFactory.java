package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.object.ObjectPlacement.Draft;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.KeyPairAttributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.custody.CheckedKey;
import io.craton.hsm.crypto.custody.KeyCustodian;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Generates key pairs on this node and stores both keys. Thread-safe. */
public final class KeyPairFactory {
    private final ObjectFactory factory;
    private final ObjectResolver access;
    private final KeyMaterialFactory maker;
    private final ObjectPlacement placement;

    public KeyPairFactory(
            ObjectFactory factory, ObjectResolver access, KeyMaterialFactory maker, ObjectPlacement placement) {
        this.factory = factory;
        this.access = access;
        this.maker = maker;
        this.placement = placement;
    }

    public Outcome<KeyPairHandles> generate(Call call, HsmRequest.GenerateKeyPair request) {
        KeyScope scope = request.scope();
        Mechanism mechanism = request.mechanism();
        return access.policies()
                .completed(
                        call,
                        scope,
                        request.privateTemplate(),
                        it -> ObjectRules.generatedKeyPair(mechanism, request.publicTemplate(), it),
                        KeyPairAttributes::privateKey)
                .map(pair -> new KeyPairAttributes(
                        factory.marked(pair.publicKey(), mechanism, Operation.GENERATE_KEY_PAIR),
                        factory.marked(pair.privateKey(), mechanism, Operation.GENERATE_KEY_PAIR),
                        pair.wanted()))
                .flatMap(pair -> factory.checked(call, scope, pair.publicKey())
                        .flatMap(_ -> factory.checked(call, scope, pair.privateKey()))
                        .flatMap(_ -> pairOnce(call, scope, mechanism, pair, request.creation())));
    }

    /**
     * Generates a pair unless an earlier attempt of the request did. If one key is a token object and the other a
     * session object, that attempt may have stored only the private key.
     */
    private Outcome<KeyPairHandles> pairOnce(
            Call call, KeyScope scope, Mechanism mechanism, KeyPairAttributes pair, Optional<KeyCreation> creation) {
        boolean onToken = pair.privateKey().flag(AttributeType.TOKEN);
        boolean isTogether = onToken == pair.publicKey().flag(AttributeType.TOKEN);
        if (!isTogether) {
            // A crash must not leave the token with the public key of a lost private key.
            call.receipts().decline();
        }
        Pace pace = mechanism.pace(Operation.GENERATE_KEY_PAIR);
        Outcome<List<ObjectHandle>> before = pace == Pace.QUICK && !maker.usesDevice(scope)
                ? Outcome.done(List.of())
                : placement.createdEarlier(call, scope, onToken, isTogether ? 2 : 1, creation);
        if (!(before instanceof Outcome.Done<List<ObjectHandle>>(List<ObjectHandle> made))) {
            return before.asRefusal();
        }
        if (made.isEmpty()) {
            Function<KeyCustodian, Outcome<CheckedKey>> generate = it -> it.generateKeyPair(mechanism, pair.wanted());
            return maker.make(call, scope, pair.privateKey(), pace, generate)
                    .flatMap(generated -> placePair(call, scope, pair, generated, creation));
        }
        return isTogether
                ? Outcome.done(new KeyPairHandles(made.getFirst(), made.getLast()))
                : placePublicKeyOf(call, scope, made.getFirst(), pair.publicKey());
    }

    /**
     * Stores both keys in one event if both belong to the token or both to the session, so that the pair is created
     * atomically.
     */
    private Outcome<KeyPairHandles> placePair(
            Call call, KeyScope scope, KeyPairAttributes pair, CheckedKey generated, Optional<KeyCreation> creation) {
        try (Draft publicKey = new Draft(ObjectRules.withFacts(pair.publicKey(), generated.facts()), Optional.empty());
                Draft privateKey =
                        new Draft(ObjectRules.withFacts(pair.privateKey(), generated.facts()), generated.material())) {
            if (publicKey.isOnToken() == privateKey.isOnToken()) {
                return placement
                        .place(call, scope, List.of(publicKey, privateKey), creation)
                        .map(handles -> new KeyPairHandles(handles.get(0), handles.get(1)));
            }
            return placement
                    .place(call, scope, List.of(privateKey), creation)
                    .flatMap(made -> placePublicKeyOf(call, scope, made.getFirst(), pair.publicKey()));
        }
    }

    /**
     * Stores the public key of an existing private key. That key may come from an earlier attempt, which generated a
     * different pair.
     */
    private Outcome<KeyPairHandles> placePublicKeyOf(
            Call call, KeyScope scope, ObjectHandle privateKey, Attributes publicKey) {
        return access.open(call, scope.session().orElseThrow(), privateKey)
                .map(resolved -> ObjectRules.publicKeyOf(resolved.object().attributes(), publicKey))
                .flatMap(complete ->
                        placement.place(call, scope, List.of(new Draft(complete, Optional.empty())), Optional.empty()))
                .map(made -> new KeyPairHandles(made.getFirst(), privateKey));
    }
}
