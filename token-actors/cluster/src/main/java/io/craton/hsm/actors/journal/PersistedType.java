package io.craton.hsm.actors.journal;

import java.util.function.Function;

/**
 * A persisted type and its encoding. Types other than tokens and sessions are registered through {@link SealingSetup}.
 *
 * @param manifest stored in every record of this type; its meaning must never change
 */
public record PersistedType<T>(String manifest, Class<T> type, Function<T, byte[]> encode, Function<byte[], T> decode) {
    byte[] encodeAny(Object value) {
        return encode.apply(type.cast(value));
    }
}
