package io.craton.hsm.core.secret;

/** Stores secrets in locked memory that is excluded from dumps, swap and child processes. Thread-safe. */
public interface SecretStore {
    /** Moves {@code source} into the store and wipes the array, also on failure. */
    Secret take(byte[] source);
}
