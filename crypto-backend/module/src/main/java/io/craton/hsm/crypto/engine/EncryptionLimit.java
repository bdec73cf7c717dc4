package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.secret.Secret;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of AES-GCM encryptions per key (SP 800-38D, section 8.3). The limit and its allowances are
 * thread-safe.
 */
public interface EncryptionLimit {
    /** No limit. For callers that count encryptions themselves, as a cluster does. */
    EncryptionLimit NONE = _ -> () -> null;

    /**
     * The allowance that all keys with this value share. Called once per loaded key, which keeps ownership of {@code
     * value}.
     */
    Allowance of(Secret value);

    /** The remaining encryptions of one key. */
    interface Allowance {
        /**
         * Counts an encryption before it runs, whether or not it succeeds. Returns a fault such as KEY_EXHAUSTED, or
         * null if it is allowed.
         */
        @Nullable
        Fault take();
    }
}
