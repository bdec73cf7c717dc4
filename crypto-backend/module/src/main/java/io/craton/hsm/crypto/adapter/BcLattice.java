package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.InvalidKeyException;
import java.util.Map;
import org.bouncycastle.crypto.SecretWithEncapsulation;
import org.bouncycastle.crypto.kems.MLKEMExtractor;
import org.bouncycastle.crypto.kems.MLKEMGenerator;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLKEMPublicKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.signers.mldsa.MLDSAEngine;
import org.jspecify.annotations.Nullable;

/** ML-KEM and ML-DSA (FIPS 203 and 204). */
final class BcLattice {
    private static final int RANDOM_BYTES = 32;
    private static final int SEED_BYTES = 32;

    /**
     * Private key layout (FIPS 204, algorithm 24): two seeds and a hash precede the short vectors s1 and s2. The vector
     * t0 follows them, with {@code ROW_BYTES} per row.
     */
    private static final int SECRETS_START = 128;

    private static final int ROW_BYTES = 416;
    private static final int ROWS_OF_ML_DSA_65 = 6;

    private static final Map<String, MLKEMParameters> ML_KEM = Map.of(
            "ML_KEM_512", MLKEMParameters.ml_kem_512,
            "ML_KEM_768", MLKEMParameters.ml_kem_768,
            "ML_KEM_1024", MLKEMParameters.ml_kem_1024);

    private static final Map<String, MLDSAParameters> ML_DSA = Map.of(
            "ML_DSA_44", MLDSAParameters.ml_dsa_44,
            "ML_DSA_65", MLDSAParameters.ml_dsa_65,
            "ML_DSA_87", MLDSAParameters.ml_dsa_87);

    private BcLattice() {}

    /** Triggers class initialisation, which builds the maps. */
    static void load() {}

    static OctetKey.Private privateKey(String set, byte[] value) throws InvalidKeyException {
        MLKEMParameters kem = ML_KEM.get(set);
        if (kem != null) {
            MLKEMPrivateKeyParameters key = new MLKEMPrivateKeyParameters(kem, value);
            return new Decapsulator(set, key);
        }
        MLDSAParameters dsa = ML_DSA.get(set);
        if (dsa == null) {
            throw new InvalidKeyException(set);
        }
        if (value.length != SEED_BYTES) {
            requireSmallSecrets(set, value);
        }
        return new Signer(set, new MLDSAPrivateKeyParameters(dsa, value));
    }

    /**
     * The library accepts out-of-range coefficients, but signatures would then leak the key (FIPS 204, algorithm 25).
     */
    private static void requireSmallSecrets(String set, byte[] value) throws InvalidKeyException {
        // The name gives the matrix dimensions: ML-DSA-65 has six rows and five columns.
        int rows = set.charAt("ML_DSA_".length()) - '0';
        int bits = rows == ROWS_OF_ML_DSA_65 ? 4 : 3;
        int largest = 1 << bits - 1;
        int window = 0;
        int held = 0;
        for (int i = SECRETS_START; i < value.length - rows * ROW_BYTES; i++) {
            window |= Byte.toUnsignedInt(value[i]) << held;
            for (held += Byte.SIZE; held >= bits; held -= bits) {
                if ((window & (1 << bits) - 1) > largest) {
                    throw new InvalidKeyException("a coefficient is out of range");
                }
                window >>>= bits;
            }
        }
    }

    static OctetKey publicKey(String set, byte[] value) throws InvalidKeyException {
        MLKEMParameters kem = ML_KEM.get(set);
        if (kem != null) {
            return new Encapsulator(set, new MLKEMPublicKeyParameters(kem, value));
        }
        MLDSAParameters dsa = ML_DSA.get(set);
        if (dsa == null) {
            throw new InvalidKeyException(set);
        }
        return new Verifier(set, new MLDSAPublicKeyParameters(dsa, value));
    }

    private static final class Decapsulator extends BcPrivateKey implements OctetKey.Decapsulating {
        private static final long serialVersionUID = 1L;

        private final transient MLKEMPrivateKeyParameters key;

        Decapsulator(String set, MLKEMPrivateKeyParameters key) {
            super(set, key.getEncoded(), key.getPublicKey());
            this.key = key;
        }

        @Override
        public byte[] decapsulate(byte[] ciphertext) {
            return new MLKEMExtractor(key).extractSecret(ciphertext);
        }

        @Override
        public void destroy() {
            super.destroy();
            key.destroy();
        }
    }

    private record Encapsulator(String getAlgorithm, MLKEMPublicKeyParameters key) implements OctetKey.Encapsulating {
        private static final long serialVersionUID = 1L;

        @Override
        public Encapsulated encapsulate(byte[] random) {
            SecretWithEncapsulation made = MLKEMGenerator.internalGenerateEncapsulated(key, random);
            return new Encapsulated(made.getSecret(), made.getEncapsulation());
        }

        @Override
        public int randomBytes() {
            return RANDOM_BYTES;
        }
    }

    /** Exposes the signer's internal functions, which add no message prefix and draw no randomness. */
    private static final class Internal extends MLDSASigner {
        byte[] sign(MLDSAPrivateKeyParameters key, byte[] message, byte[] random) {
            init(true, key);
            return internalGenerateSignature(message, random);
        }

        boolean verify(MLDSAPublicKeyParameters key, byte[] message, byte[] signature) {
            init(false, key);
            return internalVerifySignature(message, signature);
        }

        static byte[] signRepresentative(MLDSAPrivateKeyParameters key, byte[] mu, byte[] random) {
            MLDSAEngine engine = MLDSAEngine.getInstance(key.getParameters(), null);
            return engine.generateSignature(
                    mu,
                    engine.getShake256Digest(),
                    key.getRho(),
                    key.getK(),
                    key.getT0(),
                    key.getS1(),
                    key.getS2(),
                    random);
        }

        boolean verifyRepresentative(MLDSAPublicKeyParameters key, byte[] mu, byte[] signature) {
            init(false, key);
            return verifyMuSignature(mu, signature);
        }
    }

    private static final class Signer extends BcPrivateKey implements OctetKey.RepresentativeSigning {
        private static final long serialVersionUID = 1L;

        private final transient MLDSAPrivateKeyParameters key;

        Signer(String set, MLDSAPrivateKeyParameters key) {
            super(set, key.getEncoded(), key.getPublicKey());
            this.key = key;
        }

        @Override
        public int randomBytes() {
            return RANDOM_BYTES;
        }

        /** The deterministic variant uses zeros in place of random bytes (FIPS 204, section 3.4). */
        @Override
        public byte[] sign(byte[] message, byte @Nullable [] random) {
            return new Internal().sign(key, message, random == null ? new byte[RANDOM_BYTES] : random);
        }

        @Override
        public byte[] signRepresentative(byte[] mu, byte @Nullable [] random) {
            return Internal.signRepresentative(key, mu, random == null ? new byte[RANDOM_BYTES] : random);
        }

        @Override
        public void destroy() {
            super.destroy();
            key.destroy();
        }
    }

    private record Verifier(String getAlgorithm, MLDSAPublicKeyParameters key)
            implements OctetKey.RepresentativeVerifying {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean verify(byte[] message, byte[] signature) {
            return new Internal().verify(key, message, signature);
        }

        @Override
        public boolean verifyRepresentative(byte[] mu, byte[] signature) {
            return new Internal().verifyRepresentative(key, mu, signature);
        }
    }
}
