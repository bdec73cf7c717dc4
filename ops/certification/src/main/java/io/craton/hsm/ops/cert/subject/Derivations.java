package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.engine.UsableKey;
import java.nio.charset.StandardCharsets;

/** Key derivation from keys and passwords. */
public record Derivations(PlainModule module) {
    /** HKDF extract and expand. */
    public byte[] hkdf(Hash hash, byte[] secret, byte[] salt, byte[] info, int bytes) {
        requireMac(hash);
        MechanismParameters parameters =
                new MechanismParameters.Hkdf(true, true, hash, Octets.copyOf(salt), null, Octets.copyOf(info));
        try (UsableKey key = module.secretKey(KeyType.GENERIC_SECRET, secret);
                Secret derived = Answers.of(
                        module.module().derive(key, Mechanism.HKDF_DERIVE, parameters, bytes), Mechanism.HKDF_DERIVE)) {
            return derived.withBytes(byte[]::clone);
        }
    }

    /** PBKDF2 with HMAC. The password is encoded as UTF-8. */
    public byte[] pbkdf2(Hash hash, String password, byte[] salt, int iterations, int bytes) {
        module.require(Mechanism.PKCS5_PBKD2);
        requireMac(hash);
        MechanismParameters.Password parameters =
                new MechanismParameters.Password(hash, Octets.copyOf(salt), iterations);
        try (Secret given = module.module().secrets().take(password.getBytes(StandardCharsets.UTF_8));
                Secret derived = Answers.of(
                        module.module().derive(given, parameters, bytes, () -> true), Mechanism.PKCS5_PBKD2)) {
            return derived.withBytes(byte[]::clone);
        }
    }

    /** The hash is a parameter that the mechanism list does not cover, so check for its HMAC instead. */
    private void requireMac(Hash hash) {
        module.require(Names.mechanism(Algorithm.HMAC, hash, MechanismParameters.Kind.MAC_LENGTH));
    }
}
