package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.InvalidKeyException;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHA3Digest;
import org.bouncycastle.crypto.digests.SHAKEDigest;

/**
 * X-Wing: a hybrid of X25519 and ML-KEM-768 that is secure if either one is (draft-connolly-cfrg-xwing-kem-10, section
 * 5).
 */
final class BcXwing {
    private static final String NAME = "XWING";
    private static final String LATTICE = "ML_KEM_768";
    private static final String CURVE = "X25519";

    private static final int SEED_BYTES = 32;
    private static final int LATTICE_SEED_BYTES = 64;
    private static final int LATTICE_PUBLIC_BYTES = 1184;
    private static final int LATTICE_CIPHERTEXT_BYTES = 1088;
    private static final int CURVE_BYTES = 32;

    /** XWingLabel of section 5.3. */
    private static final byte[] LABEL = {0x5c, 0x2e, 0x2f, 0x2f, 0x5e, 0x5c};

    private BcXwing() {}

    /** expandDecapsulationKey of section 5.2. */
    static OctetKey.Private privateKey(byte[] seed) throws InvalidKeyException {
        BcEdwards.requireLength(seed, SEED_BYTES);
        byte[] expanded = new byte[LATTICE_SEED_BYTES + CURVE_BYTES];
        SHAKEDigest shake = new SHAKEDigest(256);
        shake.update(seed, 0, seed.length);
        shake.doFinal(expanded, 0, expanded.length);
        byte[] latticeSeed = Arrays.copyOf(expanded, LATTICE_SEED_BYTES);
        byte[] scalar = Arrays.copyOfRange(expanded, LATTICE_SEED_BYTES, expanded.length);
        try {
            return new Decapsulator(
                    seed.clone(),
                    (OctetKey.Decapsulating) BcLattice.privateKey(LATTICE, latticeSeed),
                    (OctetKey.Agreeing) BcMontgomery.privateKey(CURVE, scalar));
        } finally {
            Arrays.fill(expanded, (byte) 0);
            Arrays.fill(latticeSeed, (byte) 0);
            Arrays.fill(scalar, (byte) 0);
        }
    }

    static OctetKey publicKey(byte[] value) throws InvalidKeyException {
        BcEdwards.requireLength(value, LATTICE_PUBLIC_BYTES + CURVE_BYTES);
        return new Encapsulator(
                (OctetKey.Encapsulating) BcLattice.publicKey(LATTICE, Arrays.copyOf(value, LATTICE_PUBLIC_BYTES)),
                Arrays.copyOfRange(value, LATTICE_PUBLIC_BYTES, value.length));
    }

    /** X25519 (RFC 7748). Returns zeros for a low-order point; ML-KEM alone then protects the secret. */
    private static byte[] agreed(OctetKey.Agreeing own, byte[] peer) {
        return own.agree(peer).orElseGet(() -> new byte[CURVE_BYTES]);
    }

    /** The combiner of section 5.3. Wipes both input secrets. */
    private static byte[] combined(byte[] latticeSecret, byte[] curveSecret, byte[] sent, byte[] receiver) {
        SHA3Digest digest = new SHA3Digest(256);
        for (byte[] part : new byte[][] {latticeSecret, curveSecret, sent, receiver, LABEL}) {
            digest.update(part, 0, part.length);
        }
        byte[] secret = new byte[digest.getDigestSize()];
        digest.doFinal(secret, 0);
        Arrays.fill(latticeSecret, (byte) 0);
        Arrays.fill(curveSecret, (byte) 0);
        return secret;
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private static final class Decapsulator extends BcPrivateKey implements OctetKey.Decapsulating {
        private static final long serialVersionUID = 1L;

        private final transient OctetKey.Decapsulating lattice;
        private final transient OctetKey.Agreeing curve;

        Decapsulator(byte[] seed, OctetKey.Decapsulating lattice, OctetKey.Agreeing curve) {
            super(NAME, seed, joined(lattice.publicValue(), curve.publicValue()));
            this.lattice = lattice;
            this.curve = curve;
        }

        @Override
        public byte[] decapsulate(byte[] ciphertext) {
            byte[] sent = Arrays.copyOfRange(ciphertext, LATTICE_CIPHERTEXT_BYTES, ciphertext.length);
            return combined(
                    lattice.decapsulate(Arrays.copyOf(ciphertext, LATTICE_CIPHERTEXT_BYTES)),
                    agreed(curve, sent),
                    sent,
                    curve.publicValue());
        }

        @Override
        public void destroy() {
            super.destroy();
            lattice.destroy();
            curve.destroy();
        }
    }

    private record Encapsulator(OctetKey.Encapsulating lattice, byte[] receiver) implements OctetKey.Encapsulating {
        private static final long serialVersionUID = 1L;

        @Override
        public String getAlgorithm() {
            return NAME;
        }

        @Override
        public int randomBytes() {
            return lattice.randomBytes() + CURVE_BYTES;
        }

        /** The first half is for ML-KEM, the second for X25519 (section 5.4.1). */
        @Override
        public Encapsulated encapsulate(byte[] random) {
            byte[] latticeRandom = Arrays.copyOf(random, lattice.randomBytes());
            byte[] scalar = Arrays.copyOfRange(random, lattice.randomBytes(), random.length);
            try {
                OctetKey.Agreeing own = (OctetKey.Agreeing) BcMontgomery.privateKey(CURVE, scalar);
                Encapsulated made = lattice.encapsulate(latticeRandom);
                byte[] sent = own.publicValue();
                byte[] secret = combined(made.secret(), agreed(own, receiver), sent, receiver);
                own.destroy();
                return new Encapsulated(secret, joined(made.ciphertext(), sent));
            } catch (InvalidKeyException e) {
                throw new IllegalArgumentException("wrong number of random bytes", e);
            } finally {
                Arrays.fill(latticeRandom, (byte) 0);
                Arrays.fill(scalar, (byte) 0);
            }
        }
    }
}
