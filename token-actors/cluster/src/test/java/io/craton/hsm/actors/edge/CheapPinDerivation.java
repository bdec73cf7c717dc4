package io.craton.hsm.actors.edge;

import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.PinWrap;
import java.lang.reflect.Field;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.Mac;
import javax.crypto.MacSpi;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Makes PIN checks fast in tests. This HMAC computes only the first round of PBKDF2 and returns zeros for the others,
 * so the key still depends on the PIN and the salt.
 */
final class CheapPinDerivation extends MacSpi {
    private final Mac hmac;
    private final byte[] zeros;
    private boolean firstRoundDone;

    private CheapPinDerivation(Mac hmac) {
        this.hmac = hmac;
        this.zeros = new byte[hmac.getMacLength()];
    }

    /** Uses reflection because production code must not offer a way to weaken the derivation. */
    static void installIn(CryptoModule module) {
        try {
            Field pinWrap = CryptoModule.class.getDeclaredField("pinWrap");
            pinWrap.setAccessible(true);
            pinWrap.set(module, new PinWrap(CheapPinDerivation::mac));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot replace the PIN derivation", e);
        }
    }

    private static Mac mac(SecretKey pin) {
        try {
            Mac hmac = Mac.getInstance("HmacSHA256");
            hmac.init(pin);
            Mac cheap = new Mac(new CheapPinDerivation(hmac), hmac.getProvider(), hmac.getAlgorithm()) {};
            cheap.init(pin);
            return cheap;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected int engineGetMacLength() {
        return zeros.length;
    }

    @Override
    protected void engineInit(Key key, @Nullable AlgorithmParameterSpec parameters) {}

    @Override
    protected void engineUpdate(byte input) {
        engineUpdate(new byte[] {input}, 0, 1);
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
        if (!firstRoundDone) {
            hmac.update(input, offset, length);
        }
    }

    @Override
    protected byte[] engineDoFinal() {
        byte[] result = firstRoundDone ? zeros : hmac.doFinal();
        firstRoundDone = true;
        return result;
    }

    @Override
    protected void engineReset() {}
}
