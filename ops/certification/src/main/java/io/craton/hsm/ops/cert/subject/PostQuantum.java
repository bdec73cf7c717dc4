package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.Encapsulation;
import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.KeyImport;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** ML-KEM, ML-DSA and SLH-DSA. A private key can be given in expanded form or as its seed. */
public record PostQuantum(PlainModule module) {
    /** The data to sign or verify. */
    public sealed interface Input {
        /** Input for the standard's internal interface. */
        record Encoded(byte[] message) implements Input {}

        /** The message representative (mu), for the internal interface of ML-DSA. */
        record Representative(byte[] mu) implements Input {}

        /** Input for the external interface. {@code hash} is null if the message is not prehashed. */
        record Message(@Nullable Hash hash, byte[] context, byte[] message) implements Input {}
    }

    /** A shared secret and its ciphertext. */
    public record Shared(byte[] secret, byte[] ciphertext) {}

    public TestableModule.Pair pairOf(ParameterSet set, byte[] random) {
        return Answers.of(module.examined().pairOf(set, random), set);
    }

    private static Attributes named(ParameterSet set) {
        return Attributes.builder()
                .put(AttributeType.PARAMETER_SET, set.number())
                .build();
    }

    private Optional<UsableKey> publicKey(ParameterSet set, byte[] value) {
        return module.publicKey(
                set.keyType(),
                named(set).toBuilder()
                        .put(AttributeType.VALUE, Octets.copyOf(value))
                        .build());
    }

    private Optional<KeyImport> imported(ParameterSet set, byte[] value) {
        AttributeType type = value.length == set.seedBytes() ? AttributeType.SEED : AttributeType.VALUE;
        return module.importPrivate(set.keyType(), named(set), Map.of(type, value));
    }

    private UsableKey privateKey(ParameterSet set, byte[] value) {
        KeyImport key =
                imported(set, value).orElseThrow(() -> new NotOfferedException("an invalid " + set + " private key"));
        try (Secret material = key.material().orElseThrow()) {
            return module.privateKey(set.keyType(), material);
        }
    }

    public boolean isPublicKey(ParameterSet set, byte[] value) {
        Optional<UsableKey> key = publicKey(set, value);
        key.ifPresent(UsableKey::close);
        return key.isPresent();
    }

    public boolean isPrivateKey(ParameterSet set, byte[] value) {
        Optional<KeyImport> key = imported(set, value);
        key.flatMap(KeyImport::material).ifPresent(Secret::close);
        return key.isPresent();
    }

    /** Empty if the public key is invalid. */
    public Optional<Shared> encapsulate(ParameterSet set, byte[] publicKey, byte[] random) {
        return publicKey(set, publicKey).map(loaded -> {
            try (UsableKey key = loaded) {
                Encapsulation made = Answers.of(module.examined().encapsulate(key, random), set);
                try (Secret secret = made.secret()) {
                    return new Shared(secret.withBytes(byte[]::clone), made.ciphertext());
                }
            }
        });
    }

    public byte[] decapsulate(ParameterSet set, byte[] privateKey, byte[] ciphertext) {
        try (UsableKey key = privateKey(set, privateKey);
                Secret secret = Answers.of(
                        module.module()
                                .decapsulate(key, Mechanism.ML_KEM, MechanismParameters.None.NONE, ciphertext, 0),
                        set)) {
            return secret.withBytes(byte[]::clone);
        }
    }

    /** @param random null for the deterministic signature */
    public byte[] sign(ParameterSet set, byte[] privateKey, Input input, byte @Nullable [] random) {
        try (UsableKey key = privateKey(set, privateKey)) {
            return switch (input) {
                case Input.Encoded(byte[] encoded) -> module.examined().signInner(key, encoded, random);
                case Input.Representative(byte[] mu) ->
                    Answers.of(module.examined().signRepresentative(key, mu, random), set);
                case Input.Message(Hash hash, byte[] context, byte[] message)
                when random == null ->
                    Answers.of(
                            module.module()
                                    .sign(
                                            key,
                                            mechanism(set.keyType(), hash),
                                            context(context),
                                            message,
                                            0,
                                            message.length),
                            set);
                case Input.Message(Hash hash, byte[] context, byte[] message) ->
                    Answers.of(module.examined().sign(key, hash, Octets.copyOf(context), message, random), set);
            };
        }
    }

    private static MechanismParameters context(byte[] context) {
        return new MechanismParameters.SigningContext(Hedge.DETERMINISTIC, Octets.copyOf(context));
    }

    private static Mechanism mechanism(KeyType type, @Nullable Hash hash) {
        return Arrays.stream(Mechanism.values())
                .filter(it -> it.accepts(type)
                        && it.parameters() == Kind.SIGNING_CONTEXT
                        && it.hash().equals(Optional.ofNullable(hash)))
                .findFirst()
                .orElseThrow(() -> new NotOfferedException(type + " with " + hash));
    }

    /** Also false if the public key is invalid. */
    public boolean verifies(ParameterSet set, byte[] publicKey, Input input, byte[] signature) {
        Optional<UsableKey> loaded = publicKey(set, publicKey);
        if (loaded.isEmpty()) {
            return false;
        }
        try (UsableKey key = loaded.get()) {
            return switch (input) {
                case Input.Encoded(byte[] encoded) -> module.examined().verifyInner(key, encoded, signature);
                case Input.Representative(byte[] mu) -> module.examined().verifyRepresentative(key, mu, signature);
                case Input.Message(Hash hash, byte[] context, byte[] message) ->
                    Answers.unlessInvalid(
                                    module.module()
                                            .verify(
                                                    key,
                                                    mechanism(set.keyType(), hash),
                                                    context(context),
                                                    message,
                                                    0,
                                                    message.length,
                                                    signature),
                                    set)
                            .isPresent();
            };
        }
    }
}
