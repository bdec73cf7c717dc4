package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.InvalidKeyException;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.Xof;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed448;
import org.jspecify.annotations.Nullable;

/** Ed25519 and Ed448 (RFC 8032). */
final class BcEdwards {
    private static final String ED25519 = "ED25519";

    private BcEdwards() {}

    static void load() {
        Ed25519.precompute();
        Ed448.precompute();
    }

    static OctetKey.Private privateKey(String set, byte[] value) throws InvalidKeyException {
        boolean is25519 = set.equals(ED25519);
        requireLength(value, is25519 ? Ed25519.SECRET_KEY_SIZE : Ed448.SECRET_KEY_SIZE);
        byte[] publicValue = new byte[is25519 ? Ed25519.PUBLIC_KEY_SIZE : Ed448.PUBLIC_KEY_SIZE];
        if (is25519) {
            Ed25519.generatePublicKey(value, 0, publicValue, 0);
            return new Signer25519(value.clone(), publicValue);
        }
        Ed448.generatePublicKey(value, 0, publicValue, 0);
        return new Signer448(value.clone(), publicValue);
    }

    /** Rejects invalid points and points outside the prime-order subgroup. */
    static OctetKey publicKey(String set, byte[] value) throws InvalidKeyException {
        boolean is25519 = set.equals(ED25519);
        requireLength(value, is25519 ? Ed25519.PUBLIC_KEY_SIZE : Ed448.PUBLIC_KEY_SIZE);
        boolean valid = is25519 ? Ed25519.validatePublicKeyFull(value, 0) : Ed448.validatePublicKeyFull(value, 0);
        if (!valid) {
            throw new InvalidKeyException("the point is not in the curve's group");
        }
        return is25519 ? new Verifier25519(value.clone()) : new Verifier448(value.clone());
    }

    static void requireLength(byte[] value, int bytes) throws InvalidKeyException {
        if (value.length != bytes) {
            throw new InvalidKeyException("invalid key length: " + value.length + " bytes");
        }
    }

    private static byte[] orEmpty(byte @Nullable [] context) {
        return context == null ? new byte[0] : context;
    }

    private static Digest hashed(byte[] message) {
        Digest hash = Ed25519.createPrehash();
        hash.update(message, 0, message.length);
        return hash;
    }

    private static Xof extended(byte[] message) {
        Xof hash = Ed448.createPrehash();
        hash.update(message, 0, message.length);
        return hash;
    }

    private static final class Signer25519 extends BcPrivateKey implements OctetKey.EdwardsSigning {
        private static final long serialVersionUID = 1L;

        Signer25519(byte[] secret, byte[] publicValue) {
            super(ED25519, secret, publicValue);
        }

        @Override
        public byte[] sign(boolean prehash, byte @Nullable [] context, byte[] message) {
            byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
            byte[] open = publicValue();
            if (prehash) {
                Ed25519.signPrehash(secret, 0, open, 0, orEmpty(context), hashed(message), signature, 0);
            } else if (context == null) {
                Ed25519.sign(secret, 0, open, 0, message, 0, message.length, signature, 0);
            } else {
                Ed25519.sign(secret, 0, open, 0, context, message, 0, message.length, signature, 0);
            }
            return signature;
        }
    }

    private static final class Signer448 extends BcPrivateKey implements OctetKey.EdwardsSigning {
        private static final long serialVersionUID = 1L;

        Signer448(byte[] secret, byte[] publicValue) {
            super("ED448", secret, publicValue);
        }

        @Override
        public byte[] sign(boolean prehash, byte @Nullable [] context, byte[] message) {
            byte[] signature = new byte[Ed448.SIGNATURE_SIZE];
            byte[] open = publicValue();
            if (prehash) {
                Ed448.signPrehash(secret, 0, open, 0, orEmpty(context), extended(message), signature, 0);
            } else {
                Ed448.sign(secret, 0, open, 0, orEmpty(context), message, 0, message.length, signature, 0);
            }
            return signature;
        }
    }

    private record Verifier25519(byte[] point) implements OctetKey.EdwardsVerifying {
        private static final long serialVersionUID = 1L;

        @Override
        public String getAlgorithm() {
            return ED25519;
        }

        @Override
        public boolean verify(boolean prehash, byte @Nullable [] context, byte[] message, byte[] signature) {
            if (prehash) {
                return Ed25519.verifyPrehash(signature, 0, point, 0, orEmpty(context), hashed(message));
            }
            return context == null
                    ? Ed25519.verify(signature, 0, point, 0, message, 0, message.length)
                    : Ed25519.verify(signature, 0, point, 0, context, message, 0, message.length);
        }
    }

    private record Verifier448(byte[] point) implements OctetKey.EdwardsVerifying {
        private static final long serialVersionUID = 1L;

        @Override
        public String getAlgorithm() {
            return "ED448";
        }

        @Override
        public boolean verify(boolean prehash, byte @Nullable [] context, byte[] message, byte[] signature) {
            return prehash
                    ? Ed448.verifyPrehash(signature, 0, point, 0, orEmpty(context), extended(message))
                    : Ed448.verify(signature, 0, point, 0, orEmpty(context), message, 0, message.length);
        }
    }
}
