package io.craton.hsm.keys.file;

import static java.io.ObjectStreamConstants.SC_SERIALIZABLE;
import static java.io.ObjectStreamConstants.STREAM_MAGIC;
import static java.io.ObjectStreamConstants.STREAM_VERSION;
import static java.io.ObjectStreamConstants.TC_ARRAY;
import static java.io.ObjectStreamConstants.TC_CLASSDESC;
import static java.io.ObjectStreamConstants.TC_ENDBLOCKDATA;
import static java.io.ObjectStreamConstants.TC_ENUM;
import static java.io.ObjectStreamConstants.TC_NULL;
import static java.io.ObjectStreamConstants.TC_OBJECT;
import static java.io.ObjectStreamConstants.TC_REFERENCE;
import static java.io.ObjectStreamConstants.TC_STRING;
import static java.io.ObjectStreamConstants.baseWireHandle;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fields of one serialised Java object, if they are strings, byte arrays or enum constants (Java Object
 * Serialization Specification, section 6.4). It never loads or instantiates a class that the stream names.
 */
final class SerializedFields {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_FIELDS = 16;

    /** @param fields those of the superclasses first */
    private record Type(String name, List<String> fields) {}

    private static final Type NONE = new Type("", List.of());

    private final DataInputStream in;
    private final Scratch scratch;
    private final List<Object> handles = new ArrayList<>();
    private final Map<String, Object> fields = new HashMap<>();

    private SerializedFields(DataInputStream in, Scratch scratch) {
        this.in = in;
        this.scratch = scratch;
    }

    static SerializedFields read(DataInputStream in, Scratch scratch) throws IOException {
        require(in.readShort() == STREAM_MAGIC && in.readShort() == STREAM_VERSION && in.readByte() == TC_OBJECT);
        SerializedFields object = new SerializedFields(in, scratch);
        Type type = object.next(Type.class, 0);
        object.handles.add(NONE);
        for (String field : type.fields()) {
            object.fields.put(field, object.next(Object.class, 0));
        }
        return object;
    }

    /** Reads a length and that many bytes, and allocates no more than the input has. */
    static byte[] block(DataInputStream in) throws IOException {
        int length = in.readInt();
        require(length >= 0 && length <= in.available());
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    byte[] bytes(String field) throws IOException {
        return as(byte[].class, fields.getOrDefault(field, NONE));
    }

    String text(String field) throws IOException {
        return as(String.class, fields.getOrDefault(field, NONE));
    }

    private <T> T next(Class<T> expected, int depth) throws IOException {
        require(depth < MAX_DEPTH);
        Object value = switch (in.readByte()) {
            case TC_NULL -> NONE;
            case TC_REFERENCE -> {
                int index = in.readInt() - baseWireHandle;
                require(index >= 0 && index < handles.size());
                yield handles.get(index);
            }
            case TC_STRING -> remembered(in.readUTF());
            case TC_CLASSDESC -> type(depth + 1);
            case TC_ARRAY -> {
                require(next(Type.class, depth + 1).name().equals("[B"));
                yield remembered(scratch.secret(block(in)));
            }
            case TC_ENUM -> {
                next(Type.class, depth + 1);
                handles.add(NONE);
                yield next(String.class, depth + 1);
            }
            default -> throw new StreamCorruptedException();
        };
        return as(expected, value);
    }

    private Type type(int depth) throws IOException {
        String name = in.readUTF();
        in.readLong();
        int handle = handles.size();
        handles.add(NONE);
        require((in.readByte() & SC_SERIALIZABLE) != 0);
        List<String> names = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            byte code = in.readByte();
            require(code == 'L' || code == '[');
            names.add(in.readUTF());
            next(String.class, depth);
        }
        require(in.readByte() == TC_ENDBLOCKDATA);
        names.addAll(0, next(Type.class, depth).fields());
        require(names.size() <= MAX_FIELDS);
        Type type = new Type(name, names);
        handles.set(handle, type);
        return type;
    }

    private Object remembered(Object value) {
        handles.add(value);
        return value;
    }

    private static <T> T as(Class<T> expected, Object value) throws IOException {
        require(expected.isInstance(value));
        return expected.cast(value);
    }

    private static void require(boolean isValid) throws IOException {
        if (!isValid) {
            throw new StreamCorruptedException();
        }
    }
}
