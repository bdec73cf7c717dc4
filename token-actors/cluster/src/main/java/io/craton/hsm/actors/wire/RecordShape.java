package io.craton.hsm.actors.wire;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a record as a count and that many components in order, each with {@link RecordPart}. Empty {@link Optional}
 * components at the end are left out, so a later release can append some: while they are empty, both releases write and
 * read the same bytes. Such a component gets a value only once the cluster has the level of its feature. A node refuses
 * a value that it does not know, because it could be a restriction.
 */
final class RecordShape extends Serializer<Record> {
    private final Constructor<?> constructor;
    private final List<RecordPart> parts;

    /** All components after this many are optional. */
    private final int required;

    RecordShape(Class<?> type) {
        super(false, true);
        RecordComponent[] components = type.getRecordComponents();
        try {
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
        }
        constructor.setAccessible(true);
        parts = Arrays.stream(components).map(RecordPart::of).toList();
        int count = components.length;
        while (count > 0 && components[count - 1].getType() == Optional.class) {
            count--;
        }
        required = count;
    }

    @Override
    public void write(Kryo kryo, Output output, Record value) {
        int count = parts.size();
        while (count > required && parts.get(count - 1).isEmptyIn(value)) {
            count--;
        }
        output.writeVarInt(count, true);
        for (int i = 0; i < count; i++) {
            parts.get(i).write(kryo, output, value);
        }
    }

    @Override
    public Record read(Kryo kryo, Input input, Class<? extends Record> type) {
        int count = input.readVarInt(true);
        if (count < required || count > parts.size()) {
            throw new KryoException(type.getName() + " has " + Integer.toUnsignedString(count)
                    + " components, but this node knows " + parts.size() + " and needs " + required);
        }
        @Nullable Object[] arguments = new @Nullable Object[parts.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = i < count ? parts.get(i).read(kryo, input) : Optional.empty();
        }
        try {
            return (Record) constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            // The constructor rejected the values. Its message may quote them, so only the exception type is reported.
            throw new KryoException(type.getName() + " rejected its components: "
                    + e.getTargetException().getClass().getSimpleName());
        } catch (ReflectiveOperationException e) {
            throw new KryoException(type.getName() + " cannot be constructed", e);
        }
    }
}
