package io.craton.hsm.keys.attest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.encoding.SignatureScheme;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.formats.statement.AttestationKeys.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Generates attestation keys and signs with them. They are in no token, so no application can use them. Thread-safe. */
final class AttestationSigner {
    private final CryptoModule crypto;
    private final Sealer sealer;

    AttestationSigner(CryptoModule crypto, ClusterKey clusterKey) {
        this.crypto = crypto;
        this.sealer = clusterKey.sealer(Purpose.ATTESTATION);
    }

    Key generate() {
        GeneratedKeyPair pair = value(crypto.generateKeyPair(
                Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())));
        try (Secret material = pair.privateMaterial()) {
            Octets publicKey =
                    pair.publicFacts().bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
            return new Key(publicKey, sealer.seal(material, publicKey.toByteArray()));
        }
    }

    /** Returns the complete certificate or request. */
    byte[] sign(Key key, byte[] toBeSigned) {
        SignatureScheme scheme = SignatureScheme.ECDSA_SHA256;
        Attributes facts = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        try (Secret material = sealer.openSecret(key.sealed(), key.publicKey().toByteArray())
                        .orElseThrow(
                                () -> failure("this node cannot decrypt the attestation key with its cluster key"));
                UsableKey usable =
                        value(crypto.load(ObjectClass.PRIVATE_KEY, KeyType.EC, facts, Optional.of(material)))) {
            return scheme.signed(
                    toBeSigned,
                    value(crypto.sign(
                            usable,
                            scheme.mechanism(),
                            MechanismParameters.None.NONE,
                            toBeSigned,
                            0,
                            toBeSigned.length)));
        }
    }

    private static <T> T value(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) ->
                throw failure("the cryptographic module refused ECDSA with P-256 (" + fault
                        + "); see 'craton-admin fips status'");
        };
    }

    /** The event that seals both keys under the active cluster key; none if they already are. */
    static List<AttestationKeys.Replaced> reseal(AttestationKeys keys, Sealer sealer) {
        UnaryOperator<Key> again = key -> sealer.isFormer(key.sealed())
                ? sealer.reseal(key.sealed(), key.publicKey().toByteArray())
                        .map(blob -> new Key(key.publicKey(), blob))
                        .orElse(key)
                : key;
        AttestationKeys next = new AttestationKeys(
                keys.active().map(again), keys.chain(), keys.pending().map(again));
        return next.equals(keys) ? List.of() : List.of(new AttestationKeys.Replaced(next));
    }

    /** @param reason a clause */
    static Refusal failure(String reason) {
        return Refusal.conflict("The request failed: " + reason + ".");
    }
}
