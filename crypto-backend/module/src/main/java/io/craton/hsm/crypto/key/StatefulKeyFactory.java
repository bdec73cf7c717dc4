package io.craton.hsm.crypto.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.stateful.StatefulPrivateKey;
import io.craton.hsm.crypto.stateful.TreeCache;
import java.util.Optional;

/** Generates HSS and XMSS key pairs, and imports their public keys. Private keys cannot be imported. */
record StatefulKeyFactory(SecretMemory secrets, PairwiseCheck pairCheck, TreeCache trees) {

    static Outcome<KeyImport> importPublic(KeyType type, Attributes attributes) {
        return attributes
                .bytes(AttributeType.VALUE)
                .flatMap(value -> StatefulPublicKey.parse(type, value))
                .map(key -> Outcome.done(new KeyImport(key.facts(), Optional.empty())))
                .orElseGet(() -> Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    Outcome<GeneratedKeyPair> generate(StatefulScheme scheme) {
        if (!scheme.isSupported()) {
            return Outcome.refused(Fault.PARAMETER_SET_NOT_SUPPORTED);
        }
        byte[] secret = new byte[StatefulPrivateKey.secretBytes(scheme)];
        byte[] publicSeed = new byte[StatefulPrivateKey.publicSeedBytes(scheme)];
        try {
            ModuleRandom.fill(secret);
            ModuleRandom.fill(publicSeed);
            Attributes facts = StatefulPrivateKey.publicKey(scheme, secret, publicSeed, trees)
                    .facts();
            return secrets.hold(secret).flatMap(material -> {
                if (pairCheck.checkGeneratedPair(scheme, facts, material)) {
                    return Outcome.done(new GeneratedKeyPair(facts, material));
                }
                material.close();
                return Outcome.refused(Fault.DEVICE_ERROR);
            });
        } finally {
            Secrets.wipe(secret);
        }
    }
}
