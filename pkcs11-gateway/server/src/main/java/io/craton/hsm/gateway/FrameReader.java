package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Quota;
import io.craton.hsm.core.hsm.StageClock;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.RequestHeader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames from a connection into one array. The array grows with the bytes received, never with the announced
 * length. Both buffers are wiped when a frame is done. Not thread-safe.
 */
final class FrameReader {
    /** Large enough for every frame except bulk data, which takes several reads. */
    private static final int RECEIVE_BYTES = 32 * 1024;

    /** The size of the array that a connection keeps between frames. */
    private static final int KEPT_BYTES = 4 * 1024;

    private static final byte[] ZEROS = new byte[RECEIVE_BYTES];

    private final ReadableByteChannel channel;
    private final Progress progress;
    private final int maxFrameBytes;

    /** Holds the bytes received and not yet consumed between position and limit. */
    private final ByteBuffer received;

    /** The application's quota. Until it is set, only short frames are accepted. */
    private @Nullable Quota quota;

    /** The bytes of the quota that the current frame holds. */
    private int reservedBytes;

    private boolean overQuota;
    private byte[] frame = new byte[KEPT_BYTES];
    private int length;

    /** @param arena of the calling thread; it must live as long as the reader is used */
    FrameReader(ReadableByteChannel channel, Progress progress, int maxFrameBytes, Arena arena) {
        this.channel = channel;
        this.progress = progress;
        this.maxFrameBytes = maxFrameBytes;
        this.received = arena.allocate(RECEIVE_BYTES)
                .asByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN)
                .limit(0);
    }

    /** How the wait for a frame ended. */
    enum Arrival {
        FRAME,
        /** The peer closed the connection between frames. */
        END,
        /** The peer closed the connection inside a frame. */
        TRUNCATED
    }

    /**
     * Waits for the next frame and stores it, without the length prefix, at the start of {@link #frame}.
     *
     * @throws MalformedFrameException if the length prefix is out of range
     */
    Arrival next() throws IOException {
        while (received.remaining() < Frames.PREFIX_BYTES) {
            progress.enter(received.hasRemaining() ? Progress.Phase.READING : Progress.Phase.IDLE);
            if (!receive()) {
                return received.hasRemaining() ? Arrival.TRUNCATED : Arrival.END;
            }
        }
        length = 0;
        int announced =
                Frames.checkLength(Integer.toUnsignedLong(received.getInt(received.position())), RequestHeader.BYTES);
        if (announced > maxFrameBytes) {
            throw new MalformedFrameException("frame of " + announced + " bytes");
        }
        consume(Frames.PREFIX_BYTES);
        overQuota = announced > KEPT_BYTES && !reserve(announced);
        int kept = overQuota ? RequestHeader.BYTES : announced;
        return fill(kept) && skip(announced - kept) ? Arrival.FRAME : Arrival.TRUNCATED;
    }

    private boolean reserve(int bytes) throws MalformedFrameException {
        if (quota == null) {
            throw new MalformedFrameException("a handshake of " + bytes + " bytes");
        }
        progress.enter(Progress.Phase.READING);
        if (!quota.reserve(bytes)) {
            return false;
        }
        reservedBytes = bytes;
        return true;
    }

    /** False at the end of the stream. */
    private boolean fill(int announced) throws IOException {
        move(announced);
        while (length < announced) {
            progress.enter(Progress.Phase.READING);
            if (!receive()) {
                return false;
            }
            move(announced);
        }
        return true;
    }

    /** False at the end of the stream. */
    private boolean skip(int bytes) throws IOException {
        int left = bytes;
        while (left > 0) {
            progress.enter(Progress.Phase.READING);
            if (!received.hasRemaining() && !receive()) {
                return false;
            }
            int skipped = Math.min(left, received.remaining());
            consume(skipped);
            left -= skipped;
        }
        return true;
    }

    /** Allows long frames from now on and charges them to the quota. */
    void chargeTo(Quota application) {
        quota = application;
    }

    /** Whether the frame exceeded the quota, in which case only its header was kept. */
    boolean isOverQuota() {
        return overQuota;
    }

    /**
     * Raises the reservation of the current frame to the size of its reply, which stays in memory until the client has
     * read it. Returns false if there is no room.
     */
    boolean reserveReply(int bytes) {
        if (bytes <= reservedBytes) {
            return true;
        }
        if (quota == null || !quota.tryReserve(bytes - reservedBytes)) {
            return false;
        }
        reservedBytes = bytes;
        return true;
    }

    byte[] frame() {
        return frame;
    }

    int length() {
        return length;
    }

    /** Wipes the frame and releases its share of the quota. The array must not be used afterwards. */
    void done() {
        Arrays.fill(frame, 0, length, (byte) 0);
        length = 0;
        if (frame.length > KEPT_BYTES) {
            frame = new byte[KEPT_BYTES];
        }
        if (quota != null && reservedBytes > 0) {
            quota.release(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Wipes whatever is left. */
    void wipe() {
        done();
        received.clear().put(0, ZEROS, 0, received.capacity()).limit(0);
    }

    /** One blocking read; false at the end of the stream. */
    private boolean receive() throws IOException {
        received.compact();
        try {
            boolean more = channel.read(received) >= 0;
            StageClock.pass(StageClock.Stage.RECEIVED);
            return more;
        } finally {
            received.flip();
        }
    }

    private void move(int announced) {
        int bytes = Math.min(received.remaining(), announced - length);
        if (bytes > frame.length - length) {
            byte[] old = frame;
            frame = Arrays.copyOf(old, Math.min(announced, Math.max(length + bytes, 2 * old.length)));
            Arrays.fill(old, 0, length, (byte) 0);
        }
        received.get(received.position(), frame, length, bytes);
        length += bytes;
        consume(bytes);
    }

    private void consume(int bytes) {
        received.put(received.position(), ZEROS, 0, bytes);
        received.position(received.position() + bytes);
    }
}
