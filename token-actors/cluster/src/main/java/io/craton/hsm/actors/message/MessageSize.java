package io.craton.hsm.actors.message;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.object.Attributes;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a message occupies. It follows all components, so a new message needs no code here. */
public final class MessageSize {
    /** An object's header, and the reference to it. */
    private static final int OBJECT_BYTES = 24;

    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .filter(component -> !component.getType().isPrimitive())
                    .map(RecordComponent::getAccessor)
                    .toList();
        }
    };

    private MessageSize() {}

    /** @param value a message, or one of the values that messages consist of */
    public static long bytesOf(@Nullable Object value) {
        return OBJECT_BYTES
                + switch (value) {
                    case Octets it -> it.length();
                    case byte[] it -> it.length;
                    case String it -> it.length();
                    case Attributes it -> Footprint.bytesOf(it);
                    case Optional<?> it -> it.map(MessageSize::bytesOf).orElse(0L);
                    case List<?> it ->
                        it.stream().mapToLong(MessageSize::bytesOf).sum();
                    case Record it -> components(it);
                    case null, default -> 0;
                };
    }

    private static long components(Record value) {
        long bytes = 0;
        for (Method accessor : ACCESSORS.get(value.getClass())) {
            try {
                bytes += bytesOf(accessor.invoke(value));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(accessor + " cannot be read", e);
            }
        }
        return bytes;
    }
}
