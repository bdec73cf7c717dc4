package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretBackedKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.security.GeneralSecurityException;
import java.util.function.BooleanSupplier;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/** CKM_PKCS5_PBKD2: derives keys from passwords. Thread-safe. */
public final class PasswordKeys {
    private final Backends backends;
    private final SecretMemory secrets;

    public PasswordKeys(Backends backends, SecretMemory secrets) {
        this.backends = backends;
        this.secrets = secrets;
    }

    /** HMAC-SHA256 of the fastest backend, for {@link io.craton.hsm.crypto.seal.PinWrap}. */
    public Mac pinHmac(SecretKey pin) {
        try {
            Mac mac = backends.mac(Hash.SHA_256);
            mac.init(pin);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no backend supports HMAC-SHA256 with a PIN as the key", e);
        }
    }

    /** The bytes of the key, which the caller wipes. */
    public Outcome<byte[]> derive(
            Secret password, MechanismParameters.Password parameters, int bytes, BooleanSupplier keepRunning) {
        if (!Mechanism.PKCS5_PBKD2.takes(parameters)) {
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
        if (!Mechanism.PKCS5_PBKD2.keySizes().allows(bytes)) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        // Providers reject an empty key. HMAC pads short keys with zeros, so a single zero byte is equivalent.
        byte[] value = password.length() == 0 ? new byte[1] : password.withBytes(byte[]::clone);
        return secrets.hold(value).flatMap(held -> {
            SecretBackedKey key = new SecretBackedKey("PBKDF2", held);
            try {
                Mac mac = backends.mac(parameters.hash());
                mac.init(key);
                return Pbkdf2.derive(mac, parameters.salt().toByteArray(), parameters.iterations(), bytes, keepRunning)
                        .map(Outcome::done)
                        .orElseGet(() -> Outcome.refused(Fault.DEVICE_ERROR));
            } catch (GeneralSecurityException e) {
                return Failures.refusal(Mechanism.PKCS5_PBKD2, null, e);
            } finally {
                key.destroy();
            }
        });
    }
}
