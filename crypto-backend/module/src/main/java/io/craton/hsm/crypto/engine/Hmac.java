package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;

/** HMAC (FIPS 198-1) with any hash. */
final class Hmac implements Macs.Code {
    private final Mac mac;

    Hmac(Backends backends, UsableKey key, Hash hash) throws GeneralSecurityException {
        mac = backends.mac(hash);
        mac.init(key.key());
    }

    @Override
    public void start(MechanismParameters parameters) {
        mac.reset();
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        mac.update(data, offset, length);
    }

    @Override
    public byte[] finish() {
        return mac.doFinal();
    }
}
