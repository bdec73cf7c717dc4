package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHAKEDigest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.HSSPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.signers.HSSSigner;
import org.bouncycastle.jcajce.provider.asymmetric.ec.KeyAgreementSpi;
import org.bouncycastle.jcajce.provider.asymmetric.ec.KeyFactorySpi;
import org.bouncycastle.jcajce.provider.asymmetric.ec.KeyPairGeneratorSpi;
import org.bouncycastle.jcajce.provider.asymmetric.ec.SignatureSpi;
import org.bouncycastle.jcajce.provider.util.DigestFactory;

/**
 * Bouncy Castle, for byte-string keys and for curves that the other backends lack. Byte-string keys use its low-level
 * API, because its JCA provider has no contexts, fixes the hash of each pre-hash signature, and uses its own random
 * generator, on which threads would contend.
 */
public final class BcBackend extends JcaBackend {
    /**
     * The required subset of Bouncy Castle's provider. The full provider takes half a second to register its
     * algorithms.
     */
    private static final class Curves extends Provider {
        @java.io.Serial
        private static final long serialVersionUID = 1L;

        Curves() {
            super("CratonBcCurves", "1", "ECDSA and ECDH of Bouncy Castle");
            put("KeyPairGenerator.EC", KeyPairGeneratorSpi.EC.class.getName());
            put("KeyFactory.EC", KeyFactorySpi.EC.class.getName());
            put("Signature.NONEwithECDSA", SignatureSpi.ecDSAnone.class.getName());
            put("KeyAgreement.ECDH", KeyAgreementSpi.DH.class.getName());
        }
    }

    /** Fails now if the jar lacks a required class, rather than later when a key is used. */
    public BcBackend() {
        super(List.of(new Curves()));
        BcEdwards.load();
        BcMontgomery.load();
        BcLattice.load();
        BcHashBased.load();
    }

    @Override
    public String name() {
        return "bc";
    }

    @Override
    public String version() {
        Package provider = org.bouncycastle.crypto.signers.MLDSASigner.class.getPackage();
        String version = provider.getImplementationVersion();
        return version == null ? "Bouncy Castle" : "Bouncy Castle " + version;
    }

    @Override
    public OctetKey.Private octetKey(String set, byte[] value) throws GeneralSecurityException {
        return switch (family(set)) {
            case "ED" -> BcEdwards.privateKey(set, value);
            case "X" -> BcMontgomery.privateKey(set, value);
            case "ML" -> BcLattice.privateKey(set, value);
            case "SLH" -> BcHashBased.privateKey(set, value);
            case "XWING" -> BcXwing.privateKey(value);
            default -> throw new NoSuchAlgorithmException(set);
        };
    }

    @Override
    public OctetKey octetPublicKey(String set, byte[] value) throws GeneralSecurityException {
        return switch (family(set)) {
            case "ED" -> BcEdwards.publicKey(set, value);
            case "X" -> BcMontgomery.publicKey(set, value);
            case "ML" -> BcLattice.publicKey(set, value);
            case "SLH" -> BcHashBased.publicKey(set, value);
            case "XWING" -> BcXwing.publicKey(value);
            default -> throw new NoSuchAlgorithmException(set);
        };
    }

    @Override
    public OctetKey.Verifying hssPublicKey(byte[] value) throws InvalidKeyException {
        try {
            HSSPublicKeyParameters key = HSSPublicKeyParameters.getInstance(value);
            return new HssVerifier((message, signature) -> {
                HSSSigner verifier = new HSSSigner();
                verifier.init(false, key);
                return verifier.verifySignature(message, signature);
            });
        } catch (IOException e) {
            throw new InvalidKeyException(e);
        }
    }

    @Override
    public byte[] shake(int strength, byte[] message, int bytes) {
        SHAKEDigest shake = new SHAKEDigest(strength);
        shake.update(message, 0, message.length);
        byte[] output = new byte[bytes];
        shake.doFinal(output, 0, bytes);
        return output;
    }

    @Override
    public BigInteger[] signDeterministically(String curve, BigInteger d, String hash, byte[] message)
            throws NoSuchAlgorithmException {
        X9ECParameters parameters = CustomNamedCurves.getByName(curve);
        Digest digest = DigestFactory.getDigest(hash);
        if (parameters == null || digest == null) {
            throw new NoSuchAlgorithmException(curve + " with " + hash);
        }
        digest.update(message, 0, message.length);
        byte[] hashed = new byte[digest.getDigestSize()];
        digest.doFinal(hashed, 0);
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(digest));
        signer.init(true, new ECPrivateKeyParameters(d, new ECDomainParameters(parameters)));
        return signer.generateSignature(hashed);
    }

    /** The leading letters of the parameter set name. */
    private static String family(String set) {
        int end = 0;
        while (end < set.length() && Character.isLetter(set.charAt(end))) {
            end++;
        }
        return set.substring(0, end);
    }
}
