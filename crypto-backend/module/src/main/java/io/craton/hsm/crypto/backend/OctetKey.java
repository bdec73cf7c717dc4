package io.craton.hsm.crypto.backend;

import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key that is encoded as a plain byte string, with the operations of its algorithm. {@link #getAlgorithm} returns the
 * catalogue name of its parameter set, such as {@code ML_DSA_65}. The caller supplies all randomness, which makes every
 * operation testable with known answers. Thread-safe.
 */
public interface OctetKey extends Key {
    /** Returns null: keys use the module's encodings, not the provider's. */
    @Override
    default @Nullable String getFormat() {
        return null;
    }

    @Override
    default byte @Nullable [] getEncoded() {
        return null;
    }

    /** A private key. */
    interface Private extends OctetKey, PrivateKey {
        byte[] publicValue();

        /** The complete private key in its standard encoding. The caller must wipe it. */
        byte[] value();

        /** Never fails. */
        @Override
        void destroy();
    }

    /**
     * RFC 8032. A null {@code context} means none. For Ed25519, an empty context produces a different signature than
     * none.
     */
    interface EdwardsSigning extends Private {
        byte[] sign(boolean prehash, byte @Nullable [] context, byte[] message);
    }

    /** RFC 8032. */
    interface EdwardsVerifying extends OctetKey, PublicKey {
        boolean verify(boolean prehash, byte @Nullable [] context, byte[] message, byte[] signature);
    }

    /** RFC 7748, section 6. */
    interface Agreeing extends Private {
        /** Returns empty if the peer's value would produce a publicly known (all-zero) secret. */
        Optional<byte[]> agree(byte[] peer);
    }

    /** ML-DSA.Sign_internal (FIPS 204, algorithm 7) or slh_sign_internal (FIPS 205, algorithm 19). */
    interface Signing extends Private {
        /** @param random of length {@link #randomBytes}, or null for a deterministic signature */
        byte[] sign(byte[] message, byte @Nullable [] random);

        /** The number of random bytes required. */
        int randomBytes();
    }

    /** ML-DSA can also sign a 64-byte message representative (mu) instead of the message (FIPS 204, section 6.2). */
    interface RepresentativeSigning extends Signing {
        /** @param random as above */
        byte[] signRepresentative(byte[] mu, byte @Nullable [] random);
    }

    /** The public half of {@link RepresentativeSigning}. */
    interface RepresentativeVerifying extends Verifying {
        boolean verifyRepresentative(byte[] mu, byte[] signature);
    }

    /** ML-DSA.Verify_internal (FIPS 204, algorithm 8), slh_verify_internal (FIPS 205, algorithm 20), HSS or XMSS. */
    interface Verifying extends OctetKey, PublicKey {
        boolean verify(byte[] message, byte[] signature);
    }

    /** The public half of {@link Agreeing}. */
    interface Agreeable extends OctetKey, PublicKey {
        byte[] value();
    }

    /** ML-KEM.Encaps_internal (FIPS 203, algorithm 17), or EncapsulateDerand of X-Wing (section 5.4.1). */
    interface Encapsulating extends OctetKey, PublicKey {
        /** @param random of length {@link #randomBytes} */
        Encapsulated encapsulate(byte[] random);

        /** The number of random bytes required. */
        int randomBytes();
    }

    /** ML-KEM.Decaps (FIPS 203, algorithm 21), or Decapsulate of X-Wing (section 5.5). */
    interface Decapsulating extends Private {
        /**
         * Returns a secret for any ciphertext of the right length. An invalid ciphertext yields an unpredictable one
         * (implicit rejection).
         */
        byte[] decapsulate(byte[] ciphertext);
    }

    /** A shared secret and the ciphertext from which the private key recovers it. */
    record Encapsulated(byte[] secret, byte[] ciphertext) {}
}
