package io.craton.hsm.crypto;

import static io.craton.hsm.crypto.Modules.done;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.util.Optional;

/** A key in the form that a node stores, which every backend can load. */
record BenchedKey(ObjectClass objectClass, KeyType type, Attributes facts, Optional<Secret> material) {
    /** The public and private key of a pair. */
    record Pair(BenchedKey open, BenchedKey own) {}

    static Pair pair(CryptoModule maker, Mechanism generation, KeyPairParameters parameters) {
        KeyType type = generation.keyType().orElseThrow();
        GeneratedKeyPair made = done(maker.generateKeyPair(generation, parameters));
        Attributes facts = parameters instanceof KeyPairParameters.Octet(var set)
                ? new KeyImport(made.publicFacts(), Optional.empty()).with(set).facts()
                : made.publicFacts();
        return new Pair(
                new BenchedKey(ObjectClass.PUBLIC_KEY, type, facts, Optional.empty()),
                new BenchedKey(ObjectClass.PRIVATE_KEY, type, facts, Optional.of(made.privateMaterial())));
    }

    static BenchedKey secret(CryptoModule maker, KeyType type) {
        return new BenchedKey(
                ObjectClass.SECRET_KEY, type, Attributes.NONE, Optional.of(done(maker.generateSecretKey(type, 32))));
    }

    Outcome<UsableKey> load(CryptoModule module) {
        return module.load(objectClass, type, facts, material);
    }
}
