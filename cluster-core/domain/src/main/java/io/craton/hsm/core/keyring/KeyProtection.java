package io.craton.hsm.core.keyring;

import io.craton.hsm.core.shares.ShareSet;
import java.util.Optional;

/**
 * How key files are protected.
 *
 * @param generation counts the switches; 0 if there has been none
 * @param lock empty only for a plain file; with a device, it is for recovery
 */
public record KeyProtection(long generation, ProtectionMethod method, Optional<KeyLock> lock) {
    public static final KeyProtection NONE = new KeyProtection(0, ProtectionMethod.FILE, Optional.empty());

    public KeyProtection {
        boolean fits = method.usesDevice()
                ? lock.isPresent()
                : method == lock.map(KeyLock::method).orElse(ProtectionMethod.FILE);
        if (generation < 0 || !fits) {
            throw new IllegalArgumentException("invalid protection " + method + " of generation " + generation);
        }
    }

    public boolean isPlain() {
        return lock.isEmpty();
    }

    /** Present if shares open the file. */
    public Optional<ShareSet> shareSet() {
        return lock.orElse(null) instanceof KeyLock.Shares shares ? Optional.of(shares.set()) : Optional.empty();
    }

    /** Whether a file with the protection {@code found} needs no change. A plain file has no generation. */
    public boolean isMetBy(KeyProtection found) {
        return isPlain() ? found.isPlain() : equals(found);
    }

    /** What people must submit, for example {@code 2 of 3 shares}. */
    public String secretWords() {
        return shareSet()
                .map(set -> set.threshold() + " of " + set.count() + " shares")
                .orElse("the passphrase");
    }
}
