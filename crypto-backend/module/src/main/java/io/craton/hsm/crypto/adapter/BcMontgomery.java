package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.InvalidKeyException;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.math.ec.rfc7748.X448;

/** X25519 and X448 (RFC 7748). */
final class BcMontgomery {
    private static final String X25519_NAME = "X25519";

    private BcMontgomery() {}

    static void load() {
        X25519.precompute();
        X448.precompute();
    }

    private static int bytes(String set) {
        return set.equals(X25519_NAME) ? X25519.POINT_SIZE : X448.POINT_SIZE;
    }

    static OctetKey.Private privateKey(String set, byte[] value) throws InvalidKeyException {
        BcEdwards.requireLength(value, bytes(set));
        byte[] publicValue = new byte[value.length];
        if (set.equals(X25519_NAME)) {
            X25519.generatePublicKey(value, 0, publicValue, 0);
        } else {
            X448.generatePublicKey(value, 0, publicValue, 0);
        }
        return new Agreement(set, value.clone(), publicValue);
    }

    /** Every byte string of the right length is a valid public key (section 5). */
    static OctetKey publicKey(String set, byte[] value) throws InvalidKeyException {
        BcEdwards.requireLength(value, bytes(set));
        return new Peer(set, value.clone());
    }

    private static final class Agreement extends BcPrivateKey implements OctetKey.Agreeing {
        private static final long serialVersionUID = 1L;

        Agreement(String set, byte[] secret, byte[] publicValue) {
            super(set, secret, publicValue);
        }

        @Override
        public Optional<byte[]> agree(byte[] peer) {
            byte[] shared = new byte[secret.length];
            boolean agreed = getAlgorithm().equals(X25519_NAME)
                    ? X25519.calculateAgreement(secret, 0, peer, 0, shared, 0)
                    : X448.calculateAgreement(secret, 0, peer, 0, shared, 0);
            return agreed ? Optional.of(shared) : Optional.empty();
        }
    }

    private record Peer(String getAlgorithm, byte[] value) implements OctetKey.Agreeable {
        private static final long serialVersionUID = 1L;
    }
}
