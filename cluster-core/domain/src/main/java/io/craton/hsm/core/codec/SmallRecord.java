package io.craton.hsm.core.codec;

import io.craton.hsm.core.Octets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The format of small persisted records: a version byte followed by plain fields, with no trailing bytes. Stateless.
 */
public final class SmallRecord {
    private SmallRecord() {}

    /** Writes the fields. */
    public interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    /** Reads and checks the fields. */
    public interface Reading<T> {
        T from(DataInputStream in) throws IOException;
    }

    public static byte[] write(int version, Writing fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(version);
            fields.to(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Writes the length (two bytes) and the bytes. */
    public static void writeOctets(DataOutputStream out, Octets value) throws IOException {
        out.writeShort((int) Check.within(0, 0xffff, value.length(), "length of a field"));
        out.write(value.toByteArray());
    }

    public static Octets readOctets(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return Octets.wrap(bytes);
    }

    /** @throws CorruptRecordException if the version or length is wrong, or {@code fields} rejects the record */
    public static <T> T read(String what, int version, byte[] bytes, Reading<T> fields) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            Check.that(in.readUnsignedByte() == version, what + ": unknown version");
            T value = fields.from(in);
            Check.that(in.read() < 0, what + ": trailing bytes");
            return value;
        } catch (IOException e) {
            throw new CorruptRecordException(what + ": truncated", e);
        }
    }
}
