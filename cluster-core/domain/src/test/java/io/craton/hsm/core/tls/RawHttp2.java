package io.craton.hsm.core.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** An HTTP/2 client that sends single frames (RFC 9113), also those that no real client would. Not thread-safe. */
public final class RawHttp2 implements AutoCloseable {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RESET = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int WINDOW_UPDATE = 8;

    public static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int ACK = 1;
    private static final short INITIAL_WINDOW_SIZE = 4;

    /** Less than the deadline of an anonymous connection, so that a test cannot pass because of that. */
    private static final int PATIENCE_MILLIS = 15_000;

    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(int type, int flags, int stream, byte[] payload) {
        public byte[] encoded() {
            return ByteBuffer.allocate(9 + payload.length)
                    .putInt(payload.length << 8 | type)
                    .put((byte) flags)
                    .putInt(stream)
                    .put(payload)
                    .array();
        }
    }

    private final Socket plain;
    private final SSLSocket socket;

    /** @param window how much the server may send on each stream; with 0, the client never reads a body */
    public RawHttp2(SSLContext tls, Socket plain, int window) throws IOException {
        this.plain = plain;
        plain.setSoTimeout(PATIENCE_MILLIS);
        plain.setTcpNoDelay(true);
        this.socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        byte[] setting = ByteBuffer.allocate(6)
                .putShort(INITIAL_WINDOW_SIZE)
                .putInt(window)
                .array();
        send(new Frame(SETTINGS, 0, 0, setting), 1);
    }

    public static RawHttp2 to(SSLContext tls, int port, int window) throws IOException {
        return new RawHttp2(tls, new Socket("127.0.0.1", port), window);
    }

    /** @param headers names and values in turn, each shorter than 127 characters */
    public static Frame request(int stream, int flags, String method, String path, String... headers) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        literals(block, ":method", method, ":scheme", "https", ":path", path, ":authority", "127.0.0.1");
        literals(block, headers);
        return new Frame(HEADERS, flags | END_HEADERS, stream, block.toByteArray());
    }

    /** RFC 7541, section 6.2.2. */
    private static void literals(ByteArrayOutputStream block, String... texts) {
        for (int i = 0; i < texts.length; i++) {
            if (i % 2 == 0) {
                block.write(0);
            }
            block.write(texts[i].length());
            block.writeBytes(texts[i].getBytes(US_ASCII));
        }
    }

    /** Starts a stream of gRPC reflection that asks for the list of services {@code times} times. */
    public void askForServices(int stream, int times) throws IOException {
        String path = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
        send(request(stream, 0, "POST", path, "content-type", "application/grpc", "te", "trailers"), 1);
        send(new Frame(DATA, 0, stream, new byte[] {0, 0, 0, 0, 2, 0x3a, 0}), times);
    }

    /** Sends all copies in one write. */
    public void send(Frame frame, int times) throws IOException {
        byte[] one = frame.encoded();
        ByteBuffer all = ByteBuffer.allocate(one.length * times);
        while (all.hasRemaining()) {
            all.put(one);
        }
        socket.getOutputStream().write(all.array());
    }

    public Frame receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int lengthAndType = in.readInt();
        Frame frame =
                new Frame(lengthAndType & 0xFF, in.readUnsignedByte(), in.readInt(), new byte[lengthAndType >>> 8]);
        in.readFully(frame.payload());
        return frame;
    }

    /** Skips frames of other types. */
    public Frame receive(int type) throws IOException {
        Frame frame = receive();
        while (frame.type() != type) {
            frame = receive();
        }
        return frame;
    }

    /** Waits until the server has read all that was sent, and returns what it has added to the connection's window. */
    public int ping() throws IOException {
        send(new Frame(PING, 0, 0, new byte[8]), 1);
        int added = 0;
        for (Frame frame = receive(); frame.type() != PING || frame.flags() != ACK; frame = receive()) {
            if (frame.type() == WINDOW_UPDATE && frame.stream() == 0) {
                added += ByteBuffer.wrap(frame.payload()).getInt();
            }
        }
        return added;
    }

    /** Sends this many bytes in frames of one byte. Returns whether the server has closed the connection for it. */
    public boolean isClosedForTinyFrames(int stream, int count) throws SocketTimeoutException {
        try {
            send(new Frame(DATA, 0, stream, new byte[1]), count);
            var _ = ping();
            return false;
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException closed) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
