package io.craton.hsm.ops.api.key;

import org.jspecify.annotations.Nullable;

/**
 * A new key.
 *
 * @param key the handle of the private or secret key
 * @param publicKey its handle; absent for a secret key
 * @param id hexadecimal
 */
public record Generated(String key, @Nullable String publicKey, String id, String words) {}
