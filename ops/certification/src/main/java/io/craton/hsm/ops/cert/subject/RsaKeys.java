package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** RSA key generation, signatures and the raw private key operation. Numbers are unsigned and big-endian. */
public record RsaKeys(PlainModule module) {
    private static final byte[] SAMPLE = "a message of no meaning".getBytes(StandardCharsets.US_ASCII);

    /** The signature scheme. */
    public sealed interface Padding {
        /** PKCS#1 v1.5. */
        record Pkcs1(Hash hash) implements Padding {}

        /** PSS, using MGF1 with the same hash. */
        record Pss(Hash hash, int saltBytes) implements Padding {}
    }

    /** A mechanism and its parameters. */
    private record Use(Mechanism mechanism, MechanismParameters parameters) {
        static Use of(Padding padding) {
            return switch (padding) {
                case Padding.Pkcs1(Hash hash) ->
                    new Use(Names.mechanism(Algorithm.RSA_PKCS1, hash, Kind.NONE), MechanismParameters.None.NONE);
                case Padding.Pss(Hash hash, int saltBytes) ->
                    new Use(
                            Names.mechanism(Algorithm.RSA_PSS, hash, Kind.PSS),
                            new MechanismParameters.Pss(hash, hash, saltBytes));
            };
        }
    }

    /**
     * Generates a key pair and verifies a test signature with another provider. The caller must close the private
     * material.
     */
    public GeneratedKeyPair generate(int bits, byte[] publicExponent) {
        module.require(Mechanism.RSA_PKCS_KEY_PAIR_GEN);
        GeneratedKeyPair made = Answers.of(
                module.module()
                        .generateKeyPair(
                                Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                                new KeyPairParameters.Rsa(bits, Octets.copyOf(publicExponent))),
                "an RSA key of " + bits + " bits");
        sign(made, new Padding.Pkcs1(Hash.SHA_256), SAMPLE);
        return made;
    }

    /** Returns MODULUS or PUBLIC_EXPONENT. */
    public static byte[] publicComponent(GeneratedKeyPair pair, AttributeType number) {
        return pair.publicFacts().bytes(number).orElseThrow().toByteArray();
    }

    /** Returns a private component, such as PRIVATE_EXPONENT or PRIME_1. */
    public byte[] number(GeneratedKeyPair pair, AttributeType number) {
        return module.number(KeyType.RSA, pair.privateMaterial(), number);
    }

    /** Signs, and verifies the signature with another provider. */
    public byte[] sign(GeneratedKeyPair pair, Padding padding, byte[] message) {
        Use use = Use.of(padding);
        try (UsableKey key = module.privateKey(KeyType.RSA, pair.privateMaterial())) {
            byte[] signature = Answers.of(
                    module.module().sign(key, use.mechanism, use.parameters, message, 0, message.length),
                    use.mechanism);
            module.check(
                    "a signature of " + use.mechanism,
                    key.backendName(),
                    other -> new RsaKeys(other)
                            .verifies(
                                    publicComponent(pair, AttributeType.MODULUS),
                                    publicComponent(pair, AttributeType.PUBLIC_EXPONENT),
                                    padding,
                                    message,
                                    signature));
            return signature;
        }
    }

    public boolean verifies(byte[] modulus, byte[] exponent, Padding padding, byte[] message, byte[] signature) {
        Use use = Use.of(padding);
        UsableKey loaded = module.publicKey(KeyType.RSA, numbers(modulus, exponent))
                .orElseThrow(() -> new NotOfferedException("an RSA key with these components"));
        try (UsableKey key = loaded) {
            return Answers.unlessInvalid(
                            module.module()
                                    .verify(key, use.mechanism, use.parameters, message, 0, message.length, signature),
                            use.mechanism)
                    .isPresent();
        }
    }

    private static Attributes numbers(byte[] modulus, byte[] exponent) {
        return Attributes.builder()
                .put(AttributeType.MODULUS, Octets.copyOf(modulus))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.copyOf(exponent))
                .build();
    }

    /**
     * The raw private key operation on a number of the modulus length (RFC 8017, sections 5.1.2 and 5.2.1). Empty if
     * the number is not less than the modulus.
     *
     * @param signing true to use the module's sign operation, false to use decrypt
     */
    public Optional<byte[]> raw(
            byte[] modulus, byte[] exponent, Map<AttributeType, byte[]> secrets, boolean signing, byte[] number) {
        KeyImport imported = module.importPrivate(KeyType.RSA, numbers(modulus, exponent), secrets)
                .orElseThrow(() -> new NotOfferedException("an RSA key with these components"));
        MechanismParameters none = MechanismParameters.None.NONE;
        try (Secret material = imported.material().orElseThrow();
                UsableKey key = module.privateKey(KeyType.RSA, material)) {
            return Answers.unlessInvalid(
                    signing
                            ? module.module().sign(key, Mechanism.RSA_X_509, none, number, 0, number.length)
                            : module.module().decrypt(key, Mechanism.RSA_X_509, none, number, 0, number.length),
                    Mechanism.RSA_X_509);
        }
    }
}
