package io.craton.hsm.crypto.stateful;

import static io.craton.hsm.crypto.Modules.done;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.engine.UsableKey;
import java.util.Optional;

/** A stateful key pair from known seeds. */
final class TestKey {

    final StatefulScheme scheme;
    final StatefulPublicKey open;
    final byte[] secret;
    final Mechanism mechanism;

    TestKey(StatefulScheme scheme, byte[] secret, byte[] publicSeed) {
        this.scheme = scheme;
        this.secret = secret;
        this.open = StatefulPrivateKey.publicKey(scheme, secret, publicSeed, new TreeCache());
        this.mechanism = Mechanism.valueOf(scheme.keyType().name());
    }

    static StatefulScheme scheme(String name) {
        KeyType type = name.startsWith("XMSS") ? KeyType.valueOf(name.substring(0, name.indexOf('-'))) : KeyType.HSS;
        return StatefulScheme.named(type, name).orElseThrow();
    }

    /** The bytes of the secret and then of the public seed count up from 0. */
    static TestKey counting(String name) {
        StatefulScheme scheme = scheme(name);
        int secretBytes = StatefulPrivateKey.secretBytes(scheme);
        return new TestKey(
                scheme, counting(0, secretBytes), counting(secretBytes, StatefulPrivateKey.publicSeedBytes(scheme)));
    }

    static byte[] counting(int from, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (from + i);
        }
        return bytes;
    }

    UsableKey load(CryptoModule module) {
        Attributes facts = open.facts().toBuilder().putAll(scheme.attributes()).build();
        try (Secret material = module.secrets().take(secret.clone())) {
            return done(module.load(ObjectClass.PRIVATE_KEY, scheme.keyType(), facts, Optional.of(material)));
        }
    }

    Outcome<byte[]> sign(CryptoModule module, MechanismParameters parameters, byte[] message) {
        try (UsableKey key = load(module)) {
            return module.sign(key, mechanism, parameters, message, 0, message.length);
        }
    }

    byte[] sign(long index, byte[] message) {
        return done(sign(Modules.all(), new MechanismParameters.Leaf(index), message));
    }

    Outcome<Outcome.Unit> verify(CryptoModule module, byte[] message, byte[] signature) {
        try (UsableKey key =
                done(module.load(ObjectClass.PUBLIC_KEY, scheme.keyType(), open.facts(), Optional.empty()))) {
            return module.verify(key, mechanism, MechanismParameters.None.NONE, message, 0, message.length, signature);
        }
    }
}
