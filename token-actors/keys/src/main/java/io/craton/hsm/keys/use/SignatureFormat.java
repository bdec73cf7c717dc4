package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.crypto.encoding.EcdsaSignature;
import io.craton.hsm.crypto.engine.PssSalt;
import java.math.BigInteger;
import java.security.SignatureException;
import java.util.Arrays;
import java.util.Objects;

/** The salt and the encoding of the signatures and MACs of one key, as the caller has chosen them. */
public record SignatureFormat(Scheme scheme, Attributes key, MechanismChoice choice) {
    public MechanismParameters toSign() {
        if (scheme.purpose() == Scheme.Purpose.TRUNCATED_MAC) {
            return new MechanismParameters.MacLength(choice.macBytes());
        }
        if (choice.isPrehashedEddsa() && is(Algorithm.EDDSA)) {
            return new MechanismParameters.Eddsa(true, Octets.EMPTY);
        }
        if (!is(Algorithm.RSA_PSS)) {
            return MechanismParameters.None.NONE;
        }
        Hash hash = scheme.hash().orElseThrow();
        return new MechanismParameters.Pss(hash, mask(), saltBytes(hash));
    }

    /** The token needs the length of the salt. If any length is accepted, the signature and the public key show it. */
    public MechanismParameters toVerify(byte[] signature) {
        if (choice.saltBytes() != MechanismChoice.SALT_ANY) {
            return toSign();
        }
        Hash hash = scheme.hash().orElseThrow();
        int found = PssSalt.bytesOf(
                        signature, number(AttributeType.MODULUS), number(AttributeType.PUBLIC_EXPONENT), hash, mask())
                .orElse(hash.bytes());
        return new MechanismParameters.Pss(hash, mask(), Math.min(found, longestSalt(hash)));
    }

    private Hash mask() {
        return Objects.requireNonNullElse(choice.pssMask(), scheme.hash().orElseThrow());
    }

    /** A signature of the token in the chosen encoding. */
    public byte[] encoded(byte[] signature) {
        byte[] canonical = is(Algorithm.ECDSA) && curve() == NamedCurve.SECP256K1 ? withLowS(signature) : signature;
        return isDer() ? EcdsaSignature.toDer(canonical) : canonical;
    }

    /** Both (r, s) and (r, n - s) are valid, but Bitcoin (BIP 146) and Ethereum (EIP 2) accept only the lower one. */
    private byte[] withLowS(byte[] signature) {
        int width = signature.length / 2;
        BigInteger s = new BigInteger(1, signature, width, width);
        byte[] low = s.min(curve().parameters().getOrder().subtract(s)).toByteArray();
        byte[] result = Arrays.copyOf(Arrays.copyOf(signature, width), signature.length);
        System.arraycopy(low, 0, result, result.length - low.length, low.length);
        return result;
    }

    private NamedCurve curve() {
        return key.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of).orElseThrow();
    }

    /** The reverse of {@link #encoded}. A malformed signature becomes an empty one, which the token rejects. */
    public byte[] decoded(byte[] signature) {
        if (!isDer()) {
            return signature;
        }
        try {
            return EcdsaSignature.toFixed(signature, curve().coordinateBytes());
        } catch (SignatureException e) {
            return new byte[0];
        }
    }

    private int saltBytes(Hash hash) {
        int chosen = choice.saltBytes();
        if (chosen == MechanismChoice.SALT_OF_HASH) {
            return hash.bytes();
        }
        int longest = longestSalt(hash);
        if (chosen > longest) {
            throw Refusal.of(
                    Fault.MECHANISM_PARAM_INVALID, "With this key and hash, a salt has at most " + longest + " bytes.");
        }
        return chosen < 0 ? longest : chosen;
    }

    /** RFC 8017, section 9.1.1, and FIPS 186-5, section 5.4. */
    private int longestSalt(Hash hash) {
        int encodedBytes = (number(AttributeType.MODULUS).bitLength() + 6) / Byte.SIZE;
        return key.flag(AttributeType.VENDOR_FIPS_APPROVED)
                ? hash.bytes()
                : Math.max(0, encodedBytes - hash.bytes() - 2);
    }

    private BigInteger number(AttributeType type) {
        return new BigInteger(1, key.bytes(type).orElse(Octets.EMPTY).toByteArray());
    }

    private boolean isDer() {
        return choice.isDer() && is(Algorithm.ECDSA);
    }

    private boolean is(Algorithm algorithm) {
        return scheme.mechanism().algorithm() == algorithm;
    }
}
