package io.craton.hsm.formats.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A file-backed segment. Not thread-safe unless noted. */
final class FileSegment implements Segment {
    private final Path file;
    private final FileChannel channel;
    private volatile long length;

    FileSegment(Path file, FileChannel channel, long length) {
        this.file = file;
        this.channel = channel;
        this.length = length;
    }

    @Override
    public String name() {
        return String.valueOf(file.getFileName());
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        long at = length;
        while (bytes.hasRemaining()) {
            at += channel.write(bytes, at);
        }
        channel.force(false);
        length = at;
    }

    @Override
    public void truncate(long newLength) throws IOException {
        channel.truncate(newLength);
        channel.force(true);
        length = newLength;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
