package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.KeyLoader;
import io.craton.hsm.crypto.engine.OctetKeyPrimitives;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The pairwise consistency test: signs with the private key and verifies with the public key (SP 800-56B, section
 * 6.4.1.1; FIPS 140-3 IG 10.3.A).
 */
public final class PairwiseCheck {
    private static final byte[] MESSAGE = "pairwise consistency".getBytes(StandardCharsets.US_ASCII);

    private final Backends backends;
    private final KeyLoader keys;
    private final Operations operations;
    private final Consumer<String> onFailure;

    /** @param onFailure called if a generated key pair fails the test */
    public PairwiseCheck(Backends backends, KeyLoader keys, Operations operations, Consumer<String> onFailure) {
        this.backends = backends;
        this.keys = keys;
        this.operations = operations;
        this.onFailure = onFailure;
    }

    /**
     * Whether RSA or EC pairs can be tested. A backend that runs alone may have the keys but lack the signature. Ask
     * first: a generated pair that cannot be tested would put the module into the error state.
     */
    boolean canTest(KeyType type) {
        return backends.have(signature(type));
    }

    private static Mechanism signature(KeyType type) {
        return type == KeyType.EC ? Mechanism.ECDSA_SHA256 : Mechanism.SHA256_RSA_PKCS;
    }

    /**
     * Like {@link #isPair} for a generated key pair, but also reports a failure. The material of an EC key must contain
     * the point in {@code facts}.
     */
    boolean checkGeneratedPair(KeyType type, Attributes facts, Secret material) {
        return reported(
                type, (type == KeyType.EC && passesByParsing(facts, material)) || isPair(type, facts, material));
    }

    /** Recomputing the public point takes a sixth of the time of a signature and its verification. */
    private boolean passesByParsing(Attributes facts, Secret material) {
        return keys.load(ObjectClass.PRIVATE_KEY, KeyType.EC, facts, Optional.of(material))
                .map(key -> {
                    try (key) {
                        return key.backend().testsEcPairWhenParsing();
                    }
                })
                .equals(Outcome.done(true));
    }

    boolean checkGeneratedPair(ParameterSet set, byte[] value, Secret material) {
        return reported(set.keyType(), isPair(set, value, material));
    }

    /**
     * A signature would use up a one-time key. Instead, the stored key must reproduce the identifier and the root of the
     * public key.
     */
    boolean checkGeneratedPair(StatefulScheme scheme, Attributes facts, Secret material) {
        Attributes all = facts.toBuilder().putAll(scheme.attributes()).build();
        Outcome<Boolean> matches = keys.load(ObjectClass.PRIVATE_KEY, scheme.keyType(), all, Optional.of(material))
                .map(key -> {
                    try (key) {
                        return OctetKeyPrimitives.matchesPublicKey(key);
                    }
                });
        return reported(scheme.keyType(), matches.equals(Outcome.done(true)));
    }

    private boolean reported(KeyType type, boolean isPair) {
        if (!isPair) {
            onFailure.accept("a generated " + type + " key pair failed its pairwise consistency test");
        }
        return isPair;
    }

    /** {@code facts} are the attributes of the public key; {@code material} is PKCS#8. */
    boolean isPair(KeyType type, Attributes facts, Secret material) {
        return signs(type, signature(type), facts, material);
    }

    private boolean signs(KeyType type, Mechanism mechanism, Attributes facts, Secret material) {
        return keys.load(ObjectClass.PRIVATE_KEY, type, facts, Optional.of(material))
                .flatMap(privateKey -> {
                    try (privateKey) {
                        return operations.sign(
                                privateKey, mechanism, MechanismParameters.None.NONE, MESSAGE, 0, MESSAGE.length);
                    }
                })
                .flatMap(signature -> verify(type, mechanism, facts, signature))
                .isDone();
    }

    /** The same test for byte-string keys. {@code value} is the public key. */
    boolean isPair(ParameterSet set, byte[] value, Secret material) {
        Attributes facts = new KeyImport(OctetKeyEncoding.facts(set, value), Optional.empty())
                .with(set)
                .facts();
        return switch (set.keyType()) {
            case EC_MONTGOMERY -> agree(set, facts, value, material);
            case ML_KEM -> encapsulates(set.keyType(), Mechanism.ML_KEM, facts, material);
            case CRATON_XWING -> encapsulates(set.keyType(), Mechanism.CRATON_XWING, facts, material);
            case EC_EDWARDS -> signs(set.keyType(), Mechanism.EDDSA, facts, material);
            case ML_DSA -> signs(set.keyType(), Mechanism.ML_DSA, facts, material);
            case SLH_DSA -> signs(set.keyType(), Mechanism.SLH_DSA, facts, material);
            default -> throw new IllegalArgumentException(set + " is not a parameter set of byte-string keys");
        };
    }

    /** Checks that both sides of an agreement with an ephemeral key get the same secret. */
    private boolean agree(ParameterSet set, Attributes facts, byte[] value, Secret material) {
        return keys.load(ObjectClass.PRIVATE_KEY, set.keyType(), facts, Optional.of(material))
                .map(key -> {
                    try (key) {
                        byte[] random = new byte[set.randomBytes()];
                        ModuleRandom.fill(random);

                        OctetKey.Agreeing other =
                                (OctetKey.Agreeing) key.backend().octetKey(set.name(), random);
                        return OctetKeyPrimitives.agree(key, other.publicValue())
                                .map(Octets::wrap)
                                .equals(other.agree(value).map(Octets::wrap));
                    } catch (GeneralSecurityException e) {
                        return false;
                    }
                })
                .equals(Outcome.done(true));
    }

    private boolean encapsulates(KeyType type, Mechanism mechanism, Attributes facts, Secret material) {
        return keys.load(ObjectClass.PUBLIC_KEY, type, facts, Optional.empty())
                .flatMap(publicKey -> {
                    try (publicKey) {
                        return operations.encapsulate(publicKey, mechanism, MechanismParameters.None.NONE, 0);
                    }
                })
                .flatMap(sent -> keys.load(ObjectClass.PRIVATE_KEY, type, facts, Optional.of(material))
                        .flatMap(privateKey -> {
                            try (privateKey) {
                                return operations.decapsulate(
                                        privateKey, mechanism, MechanismParameters.None.NONE, sent.ciphertext(), 0);
                            }
                        })
                        .map(received -> MessageDigest.isEqual(received, sent.secret())))
                .equals(Outcome.done(true));
    }

    private Outcome<Outcome.Unit> verify(KeyType type, Mechanism mechanism, Attributes facts, byte[] signature) {
        return keys.load(ObjectClass.PUBLIC_KEY, type, facts, Optional.empty()).flatMap(publicKey -> {
            try (publicKey) {
                return operations.verify(
                        publicKey, mechanism, MechanismParameters.None.NONE, MESSAGE, 0, MESSAGE.length, signature);
            }
        });
    }
}
