package io.craton.hsm.keys.file;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A cursor over the data types of SSH (RFC 4251, section 5). The arrays that it returns are wiped with the scratch. */
final class SshFields {
    private final ByteBuffer buffer;
    private final Scratch scratch;

    SshFields(byte[] encoded, Scratch scratch) {
        this.buffer = ByteBuffer.wrap(encoded);
        this.scratch = scratch;
    }

    static KeyFileException damaged() {
        return new KeyFileException("the OpenSSH key is truncated or damaged");
    }

    byte[] bytes(long count) throws KeyFileException {
        if (count > buffer.remaining()) {
            throw damaged();
        }
        byte[] bytes = scratch.secret(new byte[(int) count]);
        buffer.get(bytes);
        return bytes;
    }

    byte[] rest() throws KeyFileException {
        return bytes(buffer.remaining());
    }

    long uint32() throws KeyFileException {
        return Integer.toUnsignedLong(ByteBuffer.wrap(bytes(Integer.BYTES)).getInt());
    }

    byte[] string() throws KeyFileException {
        return bytes(uint32());
    }

    /** The name of an algorithm, which is safe to show. */
    String name() throws KeyFileException {
        String name = new String(string(), StandardCharsets.US_ASCII);
        if (!name.matches("[a-z0-9@.-]{1,64}")) {
            throw damaged();
        }
        return name;
    }
}
