package io.craton.hsm.ops.keyring;

import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.ops.config.KeyProtectionSettings;
import java.io.IOException;
import java.util.Optional;

/** The devices that can protect this node's cluster key file. */
@FunctionalInterface
public interface KeyDevices {
    /** @throws IOException with a message for operators, if this node has no such device */
    KeyDevice of(ProtectionMethod method) throws IOException;

    static KeyDevices configured(KeyProtectionSettings settings) {
        KeyDevice tpm = new TpmDevice(settings.tpm());
        Optional<KeyDevice> module = settings.pkcs11().map(Pkcs11Device::new);
        return method -> switch (method) {
            case TPM -> tpm;
            case PKCS11 ->
                module.orElseThrow(() -> new IOException("cluster.key-protection.pkcs11 is not set on this node"));
            case FILE, PASSPHRASE, SHARES -> throw new IOException(method.word() + " is not a device");
        };
    }
}
