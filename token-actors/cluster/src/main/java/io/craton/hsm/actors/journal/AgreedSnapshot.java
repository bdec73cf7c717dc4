package io.craton.hsm.actors.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;

/** The stored form of an agreed state. */
public record AgreedSnapshot<S>(S state, RecentChanges recent) {
    /** The recent changes, the length and text of the state's manifest, and the state. */
    byte[] encode(PersistedType<?> stateType) {
        byte[] changes = recent.encode();
        byte[] manifest = stateType.manifest().getBytes(StandardCharsets.UTF_8);
        byte[] encoded = stateType.encodeAny(state);
        try {
            return ByteBuffer.allocate(changes.length + Short.BYTES + manifest.length + encoded.length)
                    .put(changes)
                    .putShort((short) manifest.length)
                    .put(manifest)
                    .put(encoded)
                    .array();
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    /** @param types finds a type by its manifest */
    static AgreedSnapshot<?> decode(byte[] stored, Function<String, PersistedType<?>> types) {
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        RecentChanges recent = RecentChanges.decode(bytes);
        byte[] manifest = new byte[bytes.getShort()];
        bytes.get(manifest);
        PersistedType<?> type = types.apply(new String(manifest, StandardCharsets.UTF_8));
        return new AgreedSnapshot<>(
                type.decode().apply(Arrays.copyOfRange(stored, bytes.position(), stored.length)), recent);
    }
}
