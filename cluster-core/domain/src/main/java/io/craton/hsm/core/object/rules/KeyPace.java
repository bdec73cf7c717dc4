package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;

/** Recognises the keys that make work slow, whatever its mechanism. */
public final class KeyPace {
    /** A larger private key takes tens of milliseconds for each use, and up to minutes to generate. */
    public static final int MAX_QUICK_RSA_BITS = 4096;

    private KeyPace() {}

    /** The pace of using a key, unless the mechanism is slow itself. */
    public static Pace ofUse(Attributes key) {
        return isPrivate(key, KeyType.RSA) && isLargeRsa(key) ? Pace.SLOW : Pace.QUICK;
    }

    /**
     * The pace of checking an imported or unwrapped key. That signs with an SLH-DSA key, and tests the primes of an RSA
     * key, whose size may not be known before.
     */
    public static Pace ofImport(Attributes key) {
        boolean mayBeLarge = isPrivate(key, KeyType.RSA) && KeySize.of(key).isEmpty();
        return mayBeLarge || isPrivate(key, KeyType.SLH_DSA) ? Pace.SLOW : ofUse(key);
    }

    /** Whether generating such a key can take longer than any interface but PKCS#11 waits. */
    public static boolean isLargeRsa(Attributes key) {
        return key.keyType().equals(Optional.of(KeyType.RSA)) && KeySize.of(key).orElse(0) > MAX_QUICK_RSA_BITS;
    }

    private static boolean isPrivate(Attributes key, KeyType type) {
        return key.objectClass().equals(Optional.of(ObjectClass.PRIVATE_KEY))
                && key.keyType().equals(Optional.of(type));
    }
}
