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
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** ECDSA and ECDH. Numbers are unsigned and big-endian. Inputs may have any length; outputs have the field length. */
public record EllipticCurves(PlainModule module) {
    /** A private key and its public point. */
    public record Pair(byte[] d, byte[] x, byte[] y) {}

    public record Signature(byte[] r, byte[] s) {}

    /** Generates a key pair. Another provider verifies that the public point matches the private key. */
    public Pair generate(Curve curve) {
        GeneratedKeyPair made = Answers.of(
                module.module().generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(curve.params())),
                curve);
        try (Secret material = made.privateMaterial();
                UsableKey key = module.privateKey(KeyType.EC, material)) {
            Pair pair = pair(curve, module.number(KeyType.EC, material, AttributeType.VALUE), made.publicFacts());
            module.check(
                    "a key pair on " + curve,
                    key.backendName(),
                    other -> new EllipticCurves(other)
                            .pairOf(curve, pair.d)
                            .filter(same -> Arrays.equals(same.x, pair.x) && Arrays.equals(same.y, pair.y))
                            .isPresent());
            return pair;
        }
    }

    /** Empty if {@code d} is not a valid private key for the curve. */
    public Optional<Pair> pairOf(Curve curve, byte[] d) {
        return imported(curve.alone(), d).map(key -> {
            key.material().orElseThrow().close();
            return pair(curve, d, key.facts());
        });
    }

    private static Pair pair(Curve curve, byte[] d, Attributes facts) {
        // A SubjectPublicKeyInfo ends with the point.
        byte[] info = facts.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow().toByteArray();
        int y = info.length - curve.bytes();
        return new Pair(d, Arrays.copyOfRange(info, y - curve.bytes(), y), Arrays.copyOfRange(info, y, info.length));
    }

    private Optional<KeyImport> imported(Attributes attributes, byte[] d) {
        return module.importPrivate(KeyType.EC, attributes, Map.of(AttributeType.VALUE, d));
    }

    public boolean isPoint(Curve curve, byte[] x, byte[] y) {
        return publicKey(curve, x, y).map(EllipticCurves::closed).isPresent();
    }

    private static boolean closed(UsableKey key) {
        key.close();
        return true;
    }

    private Optional<UsableKey> publicKey(Curve curve, byte[] x, byte[] y) {
        return curve.with(x, y).flatMap(attributes -> module.publicKey(KeyType.EC, attributes));
    }

    private static Mechanism ecdsa(@Nullable Hash hash) {
        return Names.mechanism(Algorithm.ECDSA, hash, Kind.NONE);
    }

    /** @param hash null if the message is already a digest */
    public Signature sign(Curve curve, byte[] d, @Nullable Hash hash, byte[] message) {
        KeyImport imported = imported(curve.alone(), d)
                .orElseThrow(() -> new NotOfferedException("a private key that is out of range"));
        Pair pair = pair(curve, d, imported.facts());
        Mechanism mechanism = ecdsa(hash);
        try (Secret material = imported.material().orElseThrow();
                UsableKey key = module.privateKey(KeyType.EC, material)) {
            byte[] made = Answers.of(
                    module.module().sign(key, mechanism, MechanismParameters.None.NONE, message, 0, message.length),
                    mechanism);
            Signature signature = new Signature(
                    Arrays.copyOf(made, curve.bytes()), Arrays.copyOfRange(made, curve.bytes(), made.length));
            check(curve, pair, hash, message, signature, key.backendName());
            return signature;
        }
    }

    private void check(
            Curve curve, Pair pair, @Nullable Hash hash, byte[] message, Signature signature, String backend) {
        module.check(
                "a signature of " + ecdsa(hash),
                backend,
                other -> new EllipticCurves(other).verifies(curve, pair.x, pair.y, hash, message, signature));
    }

    /** Creates a deterministic signature (RFC 6979). */
    public Signature signDeterministically(Curve curve, Pair pair, Hash hash, byte[] message) {
        BigInteger[] made = Answers.of(
                module.examined().signDeterministically(curve.toString(), new BigInteger(1, pair.d), hash, message),
                "deterministic ECDSA");
        Signature signature = new Signature(
                curve.widened(made[0].toByteArray()).orElseThrow(),
                curve.widened(made[1].toByteArray()).orElseThrow());
        check(curve, pair, hash, message, signature, "bc");
        return signature;
    }

    /** Also false if the point is not on the curve. */
    public boolean verifies(Curve curve, byte[] x, byte[] y, @Nullable Hash hash, byte[] message, Signature signature) {
        Mechanism mechanism = ecdsa(hash);
        Optional<byte[]> r = curve.widened(signature.r);
        Optional<byte[]> s = curve.widened(signature.s);
        Optional<UsableKey> loaded = publicKey(curve, x, y);
        if (loaded.isEmpty() || r.isEmpty() || s.isEmpty()) {
            return false;
        }
        try (UsableKey key = loaded.get()) {
            byte[] joined = Hashes.joined(r.get(), s.get());
            return Answers.unlessInvalid(
                            module.module()
                                    .verify(
                                            key,
                                            mechanism,
                                            MechanismParameters.None.NONE,
                                            message,
                                            0,
                                            message.length,
                                            joined),
                            mechanism)
                    .isPresent();
        }
    }

    /** A shared secret and the backend that computed it. */
    private record Shared(byte[] value, String backend) {}

    /** A key pair generated by the module, and the resulting shared secret. */
    public record Agreed(Pair own, byte[] shared) {}

    /**
     * The shared secret, which is the x coordinate of the shared point (SP 800-56A, section 5.7.1.2). Empty if either
     * key is invalid or the halves of {@code own} do not match.
     */
    public Optional<byte[]> agree(Curve curve, Pair own, byte[] peerX, byte[] peerY) {
        return shared(curve, own, peerX, peerY).map(Shared::value);
    }

    private Optional<Shared> shared(Curve curve, Pair own, byte[] peerX, byte[] peerY) {
        Optional<Attributes> ownFacts = curve.with(own.x, own.y);
        if (ownFacts.isEmpty() || !isPoint(curve, own.x, own.y) || !isPoint(curve, peerX, peerY)) {
            return Optional.empty();
        }
        Octets peer = curve.with(peerX, peerY)
                .flatMap(facts -> facts.bytes(AttributeType.EC_POINT))
                .orElseThrow();
        MechanismParameters ecdh = new MechanismParameters.Ecdh(null, Octets.EMPTY, peer);
        return imported(ownFacts.get(), own.d).map(imported -> {
            try (Secret material = imported.material().orElseThrow();
                    UsableKey key = module.privateKey(KeyType.EC, material);
                    Secret shared = Answers.of(
                            module.module().derive(key, Mechanism.ECDH1_DERIVE, ecdh, 0), Mechanism.ECDH1_DERIVE)) {
                return new Shared(shared.withBytes(byte[]::clone), key.backendName());
            }
        });
    }

    /**
     * Agrees on a secret using a new key pair, and verifies it with another provider. Empty if the peer's key is
     * invalid.
     */
    public Optional<Agreed> agreeWithNewKey(Curve curve, byte[] peerX, byte[] peerY) {
        if (!isPoint(curve, peerX, peerY)) {
            return Optional.empty();
        }
        Pair own = generate(curve);
        Shared shared = shared(curve, own, peerX, peerY).orElseThrow();
        module.check(
                "an agreement on " + curve,
                shared.backend,
                other -> new EllipticCurves(other)
                        .agree(curve, own, peerX, peerY)
                        .filter(same -> Arrays.equals(same, shared.value))
                        .isPresent());
        return Optional.of(new Agreed(own, shared.value));
    }
}
