package io.craton.hsm.ops.cluster;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.RequestHeader;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import io.craton.hsm.gateway.wire.WireWriter;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A raw gateway connection that can send frames the client library never sends. It never retries, so every disturbance
 * is visible. Not thread-safe.
 */
public final class GatewayConnection implements AutoCloseable {
    /** The application's identity in the cluster; {@link #NEW} if it has none yet. */
    public record Identity(Slice application, Slice resumeToken) {
        public static final Identity NEW = new Identity(Slice.EMPTY, Slice.EMPTY);
    }

    /** The gateway returned a value other than CKR_OK. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;
        private final long code;

        public RefusedException(Request request, long code) {
            super(request.getClass().getSimpleName() + " was answered with " + Ckr.name(code));
            this.code = code;
        }

        public long code() {
            return code;
        }
    }

    private static final int DEADLINE_MILLIS = 20_000;

    private final SocketChannel channel;
    private Identity identity = Identity.NEW;
    private final AtomicLong sequence;

    private GatewayConnection(SocketChannel channel, AtomicLong sequence) {
        this.channel = channel;
        this.sequence = sequence;
    }

    /** Connects without a handshake. */
    public static GatewayConnection silent(Path socket) throws IOException {
        return silent(socket, new AtomicLong());
    }

    private static GatewayConnection silent(Path socket, AtomicLong sequence) throws IOException {
        return new GatewayConnection(SocketChannel.open(UnixDomainSocketAddress.of(socket)), sequence);
    }

    /** Connects and performs the handshake as {@code identity}. */
    public static GatewayConnection greeted(Path socket, Identity identity) throws IOException {
        return greeted(socket, identity, new AtomicLong(), 0);
    }

    /**
     * Connects and performs the handshake.
     *
     * @param sequence the number of the application's latest request on any connection
     * @param moves how often the application has switched nodes
     */
    public static GatewayConnection greeted(Path socket, Identity identity, AtomicLong sequence, long moves)
            throws IOException {
        GatewayConnection connection = silent(socket, sequence);
        Request greeting = new Request.Handshake(
                Wire.MAGIC,
                Wire.MIN_VERSION,
                Wire.MAX_VERSION,
                identity.application(),
                identity.resumeToken(),
                0,
                "test",
                moves,
                0,
                1);
        connection.send(frame(greeting, 0));
        Reply.Handshake welcome = (Reply.Handshake) connection.accepted(greeting);
        connection.identity = new Identity(
                Slice.of(welcome.applicationId().copy()),
                Slice.of(welcome.resumeToken().copy()));
        return connection;
    }

    /** Encodes a request in the wire format. */
    public static byte[] frame(Request request, long sequence) {
        return frame(request, 0, sequence);
    }

    private static byte[] frame(Request request, int flags, long sequence) {
        WireWriter out = new WireWriter();
        Frames.write(out, new RequestHeader(request.type(), flags, sequence, sequence, DEADLINE_MILLIS), request);
        return out.copy();
    }

    public Identity identity() {
        return identity;
    }

    /** Sends the request and returns the body of the reply, which must be CKR_OK. */
    public <T extends Reply> T ask(Request request, Class<T> type) throws IOException {
        send(frame(request, sequence.incrementAndGet()));
        return type.cast(accepted(request));
    }

    /** Like {@link #ask}, but accepts a receipt and adds it to {@code receipts}. */
    public <T extends Reply> T askWithReceipt(Request request, Class<T> type, List<Wire.Receipt> receipts)
            throws IOException {
        send(frame(request, RequestHeader.RECEIPT, sequence.incrementAndGet()));
        return type.cast(accepted(request, update -> receipts.addAll(update.issued())));
    }

    private Reply accepted(Request request) throws IOException {
        return accepted(request, _ -> {
            throw new AssertionError("a receipt for a client that has asked for none");
        });
    }

    private Reply accepted(Request request, Consumer<Wire.ReceiptUpdate> updates) throws IOException {
        WireReader in = receive();
        ReplyHeader header = ReplyHeader.read(in);
        if (header.code() != Ckr.OK) {
            throw new RefusedException(request, header.code());
        }
        if ((header.flags() & ReplyHeader.RECEIPT) != 0) {
            updates.accept(Wire.ReceiptUpdate.decode(in));
        }
        return Reply.decode(header.type(), in);
    }

    public void send(byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    public void finishSending() throws IOException {
        channel.shutdownOutput();
    }

    /** Reads the next frame without checking it. */
    public WireReader receive() throws IOException {
        int length = exactly(Frames.PREFIX_BYTES).getInt();
        return new WireReader(exactly(length).array(), 0, length);
    }

    /** Waits until the gateway closes the connection; false if it sends data instead. */
    public boolean isClosedByGateway() {
        try {
            return channel.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    private ByteBuffer exactly(int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("closed by the gateway");
            }
        }
        return buffer.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
