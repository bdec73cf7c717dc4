package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.InvalidKeyException;
import java.util.Arrays;
import java.util.Map;
import org.bouncycastle.crypto.generators.SLHDSAKeyPairGenerator;
import org.bouncycastle.crypto.params.SLHDSAKeyGenerationParameters;
import org.bouncycastle.crypto.params.SLHDSAParameters;
import org.bouncycastle.crypto.params.SLHDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.SLHDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.SLHDSASigner;
import org.jspecify.annotations.Nullable;

/** SLH-DSA (FIPS 205). */
final class BcHashBased {
    private static final Map<String, SLHDSAParameters> SETS = Map.ofEntries(
            Map.entry("SLH_DSA_SHA2_128S", SLHDSAParameters.sha2_128s),
            Map.entry("SLH_DSA_SHA2_128F", SLHDSAParameters.sha2_128f),
            Map.entry("SLH_DSA_SHA2_192S", SLHDSAParameters.sha2_192s),
            Map.entry("SLH_DSA_SHA2_192F", SLHDSAParameters.sha2_192f),
            Map.entry("SLH_DSA_SHA2_256S", SLHDSAParameters.sha2_256s),
            Map.entry("SLH_DSA_SHA2_256F", SLHDSAParameters.sha2_256f),
            Map.entry("SLH_DSA_SHAKE_128S", SLHDSAParameters.shake_128s),
            Map.entry("SLH_DSA_SHAKE_128F", SLHDSAParameters.shake_128f),
            Map.entry("SLH_DSA_SHAKE_192S", SLHDSAParameters.shake_192s),
            Map.entry("SLH_DSA_SHAKE_192F", SLHDSAParameters.shake_192f),
            Map.entry("SLH_DSA_SHAKE_256S", SLHDSAParameters.shake_256s),
            Map.entry("SLH_DSA_SHAKE_256F", SLHDSAParameters.shake_256f));

    private BcHashBased() {}

    /** Triggers class initialisation, which builds the map. */
    static void load() {}

    private static SLHDSAParameters parameters(String set) throws InvalidKeyException {
        SLHDSAParameters parameters = SETS.get(set);
        if (parameters == null) {
            throw new InvalidKeyException(set);
        }
        return parameters;
    }

    /**
     * Accepts all four n-byte parts of the key, or the first three, from which the fourth is computed (FIPS 205,
     * algorithm 18).
     */
    static OctetKey.Private privateKey(String set, byte[] value) throws InvalidKeyException {
        SLHDSAParameters parameters = parameters(set);
        int n = parameters.getN();
        if (value.length != 3 * n) {
            BcEdwards.requireLength(value, 4 * n);
            return new Signer(set, new SLHDSAPrivateKeyParameters(parameters, value));
        }
        SLHDSAKeyPairGenerator generator = new SLHDSAKeyPairGenerator();
        // No random source is needed, because the seeds are supplied.
        generator.init(new SLHDSAKeyGenerationParameters(null, parameters));
        byte[] seed = Arrays.copyOfRange(value, 0, n);
        byte[] prf = Arrays.copyOfRange(value, n, 2 * n);
        byte[] publicSeed = Arrays.copyOfRange(value, 2 * n, 3 * n);
        return new Signer(set, (SLHDSAPrivateKeyParameters)
                generator.internalGenerateKeyPair(seed, prf, publicSeed).getPrivate());
    }

    static OctetKey publicKey(String set, byte[] value) throws InvalidKeyException {
        SLHDSAParameters parameters = parameters(set);
        BcEdwards.requireLength(value, 2 * parameters.getN());
        return new Verifier(set, new SLHDSAPublicKeyParameters(parameters, value));
    }

    /** Exposes the signer's internal functions, which add no message prefix and draw no randomness. */
    private static final class Internal extends SLHDSASigner {
        byte[] sign(SLHDSAPrivateKeyParameters key, byte[] message, byte[] random) {
            init(true, key);
            return internalGenerateSignature(message, random);
        }

        boolean verify(SLHDSAPublicKeyParameters key, byte[] message, byte[] signature) {
            init(false, key);
            return internalVerifySignature(message, signature);
        }
    }

    private static final class Signer extends BcPrivateKey implements OctetKey.Signing {
        private static final long serialVersionUID = 1L;

        private final transient SLHDSAPrivateKeyParameters key;

        Signer(String set, SLHDSAPrivateKeyParameters key) {
            super(set, key.getEncoded(), key.getEncodedPublicKey());
            this.key = key;
        }

        @Override
        public int randomBytes() {
            return key.getPublicSeed().length;
        }

        /** The deterministic variant uses the public seed in place of random bytes (FIPS 205, algorithm 19). */
        @Override
        public byte[] sign(byte[] message, byte @Nullable [] random) {
            return new Internal().sign(key, message, random == null ? key.getPublicSeed() : random);
        }

        @Override
        public void destroy() {
            super.destroy();
            key.destroy();
        }
    }

    private record Verifier(String getAlgorithm, SLHDSAPublicKeyParameters key) implements OctetKey.Verifying {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean verify(byte[] message, byte[] signature) {
            return new Internal().verify(key, message, signature);
        }
    }
}
