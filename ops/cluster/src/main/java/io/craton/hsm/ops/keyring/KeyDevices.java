package io.craton.hsm.ops.keyring;

import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.crypto.seal.KeyDevice;
import io.craton.hsm.ops.config.KeyProtectionSettings;
import java.io.IOException;

/** The devices that can protect this node's cluster key file. */
@FunctionalInterface
public interface KeyDevices {
    /** @throws IOException with a message for operators, if this node has no such device */
    KeyDevice of(ProtectionMethod method) throws IOException;

    static KeyDevices configured(KeyProtectionSettings settings) {
        return method -> {
            throw new IOException("cluster.key-protection." + method.word() + " is not configured on this node");
        };
    }
}
