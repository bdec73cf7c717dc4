package io.craton.hsm.cryptoki;

import io.craton.hsm.core.outbound.Deadline;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Messages, each with its length, on a Unix socket between a helper process and its parent. Use it from one thread at a
 * time. Deadlines are values of {@link System#nanoTime}, and do not apply to a blocking channel.
 */
final class LocalConnection implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final byte[] ZEROS = new byte[BUFFER_BYTES];

    private final SocketChannel channel;
    private final @Nullable SelectionKey registration;

    /** The JDK would copy a heap buffer into native memory that it never wipes. */
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

    /** The part of a message that has arrived. */
    private @Nullable ByteBuffer incoming;

    LocalConnection(SocketChannel channel) throws IOException {
        this.channel = channel;
        this.registration = channel.isBlocking() ? null : channel.register(Selector.open(), SelectionKey.OP_READ);
    }

    void send(byte[] message, long deadline) throws IOException {
        buffer.putInt(message.length);
        int sent = 0;
        do {
            int length = Math.min(buffer.remaining(), message.length - sent);
            buffer.put(message, sent, length).flip();
            sent += length;
            try {
                while (buffer.hasRemaining()) {
                    if (channel.write(buffer) == 0 && !await(SelectionKey.OP_WRITE, deadline)) {
                        throw new IOException("the helper process does not read requests");
                    }
                }
            } finally {
                wipeBuffer();
            }
        } while (sent < message.length);
    }

    /** Returns nothing at the deadline, or if the thread is interrupted. The next call continues with the same message. */
    Optional<byte[]> receive(long deadline) throws IOException {
        while (!Thread.currentThread().isInterrupted() && await(SelectionKey.OP_READ, deadline)) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("the connection was closed");
            }
            if (incoming == null && buffer.position() < Integer.BYTES) {
                continue;
            }
            buffer.flip();
            ByteBuffer message = incoming == null ? ByteBuffer.wrap(allocate(buffer.getInt())) : incoming;
            if (buffer.remaining() > message.remaining()) {
                throw new IOException("a message is longer than announced");
            }
            incoming = message.put(buffer).hasRemaining() ? message : null;
            wipeBuffer();
            if (incoming == null) {
                return Optional.of(message.array());
            }
        }
        return Optional.empty();
    }

    static byte[] allocate(int announcedLength) throws IOException {
        if (announcedLength < 0 || announcedLength > DeviceTransport.MAX_MESSAGE_BYTES) {
            throw new IOException("a message is too long");
        }
        return new byte[announcedLength];
    }

    private void wipeBuffer() {
        buffer.put(0, ZEROS, 0, buffer.limit()).clear();
    }

    /** Returns false if the deadline has passed and the channel is not ready. */
    private boolean await(int operation, long deadline) throws IOException {
        if (registration == null) {
            return true;
        }
        try {
            long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            return registration.interestOps(operation).selector().select(_ -> {}, Math.max(millis, 1)) > 0
                    || millis > 0;
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw new IOException("the connection was closed", e);
        }
    }

    @Override
    public void close() {
        if (registration != null) {
            Deadline.abort(registration.selector());
        }
        Deadline.abort(channel);
    }
}
