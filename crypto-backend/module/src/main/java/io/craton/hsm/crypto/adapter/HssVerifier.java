package io.craton.hsm.crypto.adapter;

import io.craton.hsm.crypto.backend.OctetKey;
import java.security.GeneralSecurityException;

/** An HSS public key in a provider. */
final class HssVerifier implements OctetKey.Verifying {

    private static final long serialVersionUID = 1L;

    /** One verification, with a new signer of the provider. */
    interface Check {
        boolean passes(byte[] message, byte[] signature) throws GeneralSecurityException;
    }

    private final transient Check check;

    HssVerifier(Check check) {
        this.check = check;
    }

    @Override
    public String getAlgorithm() {
        return "HSS";
    }

    @Override
    public boolean verify(byte[] message, byte[] signature) {
        try {
            return check.passes(message, signature);
        } catch (GeneralSecurityException | RuntimeException e) {
            // Providers report a malformed signature with many different exception types.
            return false;
        }
    }
}
