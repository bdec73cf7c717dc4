package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.EdDSAParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import java.util.Optional;

/** EdDSA (RFC 8032). The module has only one provider for it, so the JDK verifies new keys and signatures. */
public record EdwardsCurves(PlainModule module) {
    private static final String CHECKER = "SunEC";

    /** An encoded private and public key. */
    public record Pair(byte[] d, byte[] q) {}

    /** A message with its RFC 8032 options. An empty context means none. */
    public record Input(boolean prehash, byte[] context, byte[] message) {
        /** Ed25519 without prehash and context is a separate algorithm. */
        private boolean isPlain(ParameterSet set) {
            return set == ParameterSet.ED25519 && !prehash && context.length == 0;
        }

        private MechanismParameters parameters(ParameterSet set) {
            return isPlain(set)
                    ? MechanismParameters.None.NONE
                    : new MechanismParameters.Eddsa(prehash, Octets.copyOf(context));
        }
    }

    public Pair generate(ParameterSet set) {
        GeneratedKeyPair made = Answers.of(
                module.module().generateKeyPair(Mechanism.EC_EDWARDS_KEY_PAIR_GEN, new KeyPairParameters.Octet(set)),
                set);
        try (Secret material = made.privateMaterial()) {
            byte[] d = module.number(KeyType.EC_EDWARDS, material, AttributeType.VALUE);
            byte[] q = made.publicFacts()
                    .bytes(AttributeType.EC_POINT)
                    .orElseThrow()
                    .toByteArray();
            // Signing checks the pair.
            sign(set, d, new Input(false, new byte[0], q));
            return new Pair(d, q);
        }
    }

    public boolean isPoint(ParameterSet set, byte[] q) {
        Optional<UsableKey> key = publicKey(set, q);
        key.ifPresent(UsableKey::close);
        return key.isPresent();
    }

    private Optional<UsableKey> publicKey(ParameterSet set, byte[] q) {
        Attributes attributes = Attributes.builder()
                .put(AttributeType.EC_PARAMS, set.identifier())
                .put(AttributeType.EC_POINT, Octets.copyOf(q))
                .build();
        return module.publicKey(KeyType.EC_EDWARDS, attributes);
    }

    public byte[] sign(ParameterSet set, byte[] d, Input input) {
        Attributes curve = Attributes.builder()
                .put(AttributeType.EC_PARAMS, set.identifier())
                .build();
        KeyImport imported = module.importPrivate(KeyType.EC_EDWARDS, curve, Map.of(AttributeType.VALUE, d))
                .orElseThrow(() -> new NotOfferedException("a private key of " + d.length + " bytes"));
        byte[] message = input.message;
        try (Secret material = imported.material().orElseThrow();
                UsableKey key = module.privateKey(KeyType.EC_EDWARDS, material)) {
            byte[] signature = Answers.of(
                    module.module().sign(key, Mechanism.EDDSA, input.parameters(set), message, 0, message.length),
                    Mechanism.EDDSA);
            byte[] info = imported.facts()
                    .bytes(AttributeType.PUBLIC_KEY_INFO)
                    .orElseThrow()
                    .toByteArray();
            if (!verifiesElsewhere(set, info, input, signature)) {
                throw new IllegalStateException("a signature of " + set + " failed verification by " + CHECKER);
            }
            return signature;
        }
    }

    private static boolean verifiesElsewhere(ParameterSet set, byte[] publicKeyInfo, Input input, byte[] signature) {
        try {
            PublicKey key =
                    KeyFactory.getInstance("EdDSA", CHECKER).generatePublic(new X509EncodedKeySpec(publicKeyInfo));
            Signature verifier = Signature.getInstance("EdDSA", CHECKER);
            if (!input.isPlain(set)) {
                verifier.setParameter(new EdDSAParameterSpec(input.prehash, input.context));
            }
            verifier.initVerify(key);
            verifier.update(input.message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot check a signature of " + set, e);
        }
    }

    /** Also false if the public key is invalid. */
    public boolean verifies(ParameterSet set, byte[] q, Input input, byte[] signature) {
        Optional<UsableKey> loaded = publicKey(set, q);
        if (loaded.isEmpty()) {
            return false;
        }
        try (UsableKey key = loaded.get()) {
            byte[] message = input.message;
            return Answers.unlessInvalid(
                            module.module()
                                    .verify(
                                            key,
                                            Mechanism.EDDSA,
                                            input.parameters(set),
                                            message,
                                            0,
                                            message.length,
                                            signature),
                            Mechanism.EDDSA)
                    .isPresent();
        }
    }
}
