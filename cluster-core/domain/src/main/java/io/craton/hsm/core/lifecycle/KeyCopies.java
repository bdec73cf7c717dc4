package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Links a copy to the token keys that it descends from, so that a copy made in advance does not escape a change of
 * state. CKA_VENDOR_COPY_OF holds their handles, oldest first, each as eight bytes in big-endian order.
 */
public final class KeyCopies {
    /** A key with this many originals cannot be copied again. Each costs a lookup at every use. */
    public static final int MAX_ORIGINALS = 32;

    private KeyCopies() {}

    public static List<ObjectHandle> originals(Attributes key) {
        Optional<Octets> handles = key.bytes(AttributeType.VENDOR_COPY_OF);
        if (handles.isEmpty()) {
            return List.of();
        }
        List<ObjectHandle> originals = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(handles.get().toByteArray()); rest.remaining() >= Long.BYTES; ) {
            originals.add(new ObjectHandle(rest.getLong()));
        }
        return List.copyOf(originals);
    }

    /** Whether a copy of a token key would get a limit, which its original and the other copies would escape. */
    public static boolean limitsACopy(Attributes key, KeyLimits before, KeyLimits after) {
        return !originals(key).isEmpty() && !before.limits().containsAll(after.limits());
    }

    /**
     * The attributes with other handles for the originals. An original without a new handle is dropped. A copy keeps its
     * list even if that becomes empty, because other copies may still have its value.
     */
    public static Attributes renumbered(Attributes key, Function<ObjectHandle, Optional<ObjectHandle>> number) {
        if (!key.has(AttributeType.VENDOR_COPY_OF)) {
            return key;
        }
        List<ObjectHandle> originals = originals(key).stream()
                .limit(MAX_ORIGINALS)
                .flatMap(original -> number.apply(original).stream())
                .toList();
        ByteBuffer handles = ByteBuffer.allocate(originals.size() * Long.BYTES);
        originals.forEach(original -> handles.putLong(original.value()));
        return key.toBuilder()
                .put(AttributeType.VENDOR_COPY_OF, Octets.wrap(handles.array()))
                .build();
    }

    /** The attributes to store for a copy of the token key {@code source}. Refused: ACTION_PROHIBITED. */
    public static Outcome<Attributes> linked(Attributes copy, ObjectHandle source) {
        List<ObjectHandle> earlier = originals(copy);
        if (earlier.size() >= MAX_ORIGINALS) {
            return Outcome.refused(Fault.ACTION_PROHIBITED);
        }
        ByteBuffer handles = ByteBuffer.allocate((earlier.size() + 1) * Long.BYTES);
        earlier.forEach(original -> handles.putLong(original.value()));
        return Outcome.done(copy.toBuilder()
                .remove(AttributeType.VENDOR_KEY_STATE)
                .remove(AttributeType.VENDOR_DEACTIVATION_TIME)
                .put(
                        AttributeType.VENDOR_COPY_OF,
                        Octets.wrap(handles.putLong(source.value()).array()))
                .build());
    }
}
