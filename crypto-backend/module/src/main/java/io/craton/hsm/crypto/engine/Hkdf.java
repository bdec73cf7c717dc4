package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.BorrowedKey;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/** CKM_HKDF_DERIVE and CKM_HKDF_DATA: either step of RFC 5869, or both. */
final class Hkdf implements Engine.Combining {
    private final Backends backends;
    private final UsableKey key;

    Hkdf(Backends backends, UsableKey key) {
        this.backends = backends;
        this.key = key;
    }

    @Override
    public Outcome<byte[]> derive(MechanismParameters parameters, List<Secret> others, int bytes)
            throws GeneralSecurityException {
        MechanismParameters.Hkdf hkdf = (MechanismParameters.Hkdf) parameters;
        int hashBytes = hkdf.hash().bytes();
        int wanted = bytes == 0 ? hashBytes : bytes;
        if (wanted > (hkdf.expands() ? HkdfExpand.MAX_BLOCKS * hashBytes : hashBytes)) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        Mac mac = backends.mac(hkdf.hash());
        byte[] pseudorandom =
                hkdf.extracts() ? extract(mac, hkdf, others) : key.key().getEncoded();
        if (!hkdf.expands()) {
            byte[] extracted = Arrays.copyOf(pseudorandom, wanted);
            Secrets.wipe(pseudorandom);
            return Outcome.done(extracted);
        }
        mac.init(new BorrowedKey(mac.getAlgorithm(), pseudorandom));
        Secrets.wipe(pseudorandom);
        return Outcome.done(HkdfExpand.expand(mac, hkdf.info().toByteArray(), wanted));
    }

    /** Section 2.2. A missing salt is replaced with zeros. */
    private byte[] extract(Mac mac, MechanismParameters.Hkdf hkdf, List<Secret> others)
            throws GeneralSecurityException {
        byte[] given =
                others.isEmpty() ? hkdf.salt().toByteArray() : others.getFirst().withBytes(byte[]::clone);
        byte[] salt = given.length == 0 ? new byte[hkdf.hash().bytes()] : given;
        mac.init(new BorrowedKey(mac.getAlgorithm(), salt));
        Secrets.wipe(salt);
        byte[] input = ((SecretKey) key.key()).getEncoded();
        byte[] pseudorandom = mac.doFinal(input);
        Secrets.wipe(input);
        return pseudorandom;
    }
}
