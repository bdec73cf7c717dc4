package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * CKM_SHA256_KEY_DERIVATION and similar mechanisms: the leading bytes of the key's digest (PKCS#11 3.2, section 6.21).
 */
final class HashedKey implements Engine.Deriving {
    private final MessageDigest digest;
    private final UsableKey key;

    HashedKey(MessageDigest digest, UsableKey key) {
        this.digest = digest;
        this.key = key;
    }

    @Override
    public Outcome<byte[]> derive(MechanismParameters parameters, int bytes) {
        if (bytes > digest.getDigestLength()) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        byte[] value = key.key().getEncoded();
        byte[] whole = digest.digest(value);
        Secrets.wipe(value);
        byte[] derived = Arrays.copyOf(whole, bytes == 0 ? whole.length : bytes);
        Secrets.wipe(whole);
        return Outcome.done(derived);
    }
}
