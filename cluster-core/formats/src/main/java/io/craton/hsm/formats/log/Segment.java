package io.craton.hsm.formats.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An append-only file of records. */
public interface Segment extends AutoCloseable {
    /** The file name. */
    String name();

    /** The number of durable bytes. Thread-safe. */
    long length();

    /** Appends {@code bytes} durably. A failure may leave partial data. */
    void append(ByteBuffer bytes) throws IOException;

    /** Drops everything after the first {@code length} bytes. */
    void truncate(long length) throws IOException;

    @Override
    void close() throws IOException;
}
