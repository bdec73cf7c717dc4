package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.HasMessage;
import org.jspecify.annotations.Nullable;

/**
 * A new key.
 *
 * @param key the handle of the private or secret key
 * @param publicKey its handle; absent for a secret key
 * @param id hexadecimal
 */
public record Generated(String key, @Nullable String publicKey, String id, String words) implements HasMessage {}
