package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.interfaces.RSAKey;
import java.util.Arrays;

/** CKM_RSA_X_509 as a cipher. Input and output are plain numbers; the output is as long as the modulus. */
final class RsaUnpadded implements Engine.Ciphering {
    private final RsaPrimitive primitive;
    private final boolean encrypting;
    private final int modulusBits;
    private final BigInteger modulus;

    RsaUnpadded(UsableKey key, boolean encrypting) throws GeneralSecurityException {
        this.primitive = new RsaPrimitive(key, false);
        this.encrypting = encrypting;
        this.modulusBits = key.bits();
        this.modulus = ((RSAKey) key.key()).getModulus();
    }

    @Override
    public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
            throws GeneralSecurityException {
        if (!encrypting && length != primitive.bytes()) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
        if (!encrypting && !isCiphertext(new BigInteger(1, data, offset, length))) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        }
        Fault tooLarge = encrypting ? Fault.DATA_INVALID : Fault.ENCRYPTED_DATA_INVALID;
        return switch (RsaSignature.UNPADDED.encode(
                parameters, Arrays.copyOfRange(data, offset, offset + length), modulusBits)) {
            case Outcome.Refused<byte[]> refused -> refused;
            case Outcome.Done<byte[]>(byte[] number) ->
                primitive.of(number).map(Outcome::done).orElseGet(() -> Outcome.refused(tooLarge));
        };
    }

    /** SP 800-56B, section 7.1.2: rejects 0, 1 and n - 1, which encrypt to themselves. */
    private boolean isCiphertext(BigInteger number) {
        return number.compareTo(BigInteger.ONE) > 0 && number.compareTo(modulus.subtract(BigInteger.ONE)) < 0;
    }
}
