package io.craton.hsm.gateway.library;

import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.Wire;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

/**
 * A proxy between applications and a gateway that injects faults into chosen requests. Each connection has a thread.
 */
final class BadLine implements AutoCloseable {
    /** The fault to inject. Handshakes do not count as requests. */
    enum Fault {
        /** The connection closes before the gateway sees the request. */
        LOSES_THE_REQUEST,
        /** The connection closes after the gateway has executed the request. */
        LOSES_THE_REPLY,
        /** Half of the reply arrives. */
        TEARS_THE_REPLY,
        /** The connection silently drops everything from then on, like a firewall that has lost its state. */
        FALLS_SILENT,
        /** The reply comes byte by byte. */
        DRIPS
    }

    private static final Duration DRIP = Duration.ofMillis(5);

    final Path socket;
    private final Path gateway;
    private final ServerSocketChannel server;
    private final Fault fault;
    private final IntPredicate chosen;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger faults = new AtomicInteger();

    private BadLine(Path socket, Path gateway, Fault fault, IntPredicate chosen) throws IOException {
        this.socket = socket;
        this.gateway = gateway;
        this.fault = fault;
        this.chosen = chosen;
        this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
    }

    /** Injects {@code fault} into the requests whose number, counted from 1, is {@code chosen}. */
    static BadLine to(Path gateway, Path socket, Fault fault, IntPredicate chosen) throws IOException {
        BadLine line = new BadLine(socket, gateway, fault, chosen);
        Thread.ofVirtual().start(line::accept);
        return line;
    }

    int faults() {
        return faults.get();
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (ClosedChannelException closed) {
            // by close()
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void serve(SocketChannel client) {
        try (client;
                SocketChannel behind = SocketChannel.open(UnixDomainSocketAddress.of(gateway))) {
            while (true) {
                ByteBuffer request = frame(client);
                boolean bad = isRequest(request) && chosen.test(requests.incrementAndGet());
                if (bad) {
                    faults.incrementAndGet();
                }
                if (!(bad ? spoil(request, client, behind) : pass(request, client, behind))) {
                    return;
                }
            }
        } catch (IOException end) {
            // one side closed the connection, so the other is closed too
        }
    }

    private static boolean isRequest(ByteBuffer frame) {
        int type = frame.getShort(Frames.PREFIX_BYTES);
        return type != Wire.TYPE_HANDSHAKE && type != Wire.TYPE_GOODBYE;
    }

    private static boolean pass(ByteBuffer request, SocketChannel client, SocketChannel behind) throws IOException {
        write(behind, request);
        write(client, frame(behind));
        return true;
    }

    /** Returns whether the connection stays open. */
    private boolean spoil(ByteBuffer request, SocketChannel client, SocketChannel behind) throws IOException {
        if (fault == Fault.LOSES_THE_REQUEST) {
            return false;
        }
        if (fault == Fault.FALLS_SILENT) {
            var _ = client.read(ByteBuffer.allocate(1));
            return false;
        }
        write(behind, request);
        ByteBuffer reply = frame(behind);
        if (fault == Fault.TEARS_THE_REPLY) {
            write(client, reply.limit(reply.limit() / 2));
        }
        if (fault == Fault.DRIPS) {
            drip(client, reply);
        }
        return fault == Fault.DRIPS;
    }

    private static ByteBuffer frame(SocketChannel from) throws IOException {
        ByteBuffer prefix = read(from, ByteBuffer.allocate(Frames.PREFIX_BYTES));
        int length = prefix.order(ByteOrder.LITTLE_ENDIAN).getInt(0);
        ByteBuffer frame = ByteBuffer.allocate(Frames.PREFIX_BYTES + length).order(ByteOrder.LITTLE_ENDIAN);
        return read(from, frame.put(prefix));
    }

    /** Fills the buffer and flips it. */
    private static ByteBuffer read(SocketChannel from, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (from.read(buffer) < 0) {
                throw new EOFException("closed");
            }
        }
        return buffer.flip();
    }

    private static void write(SocketChannel to, ByteBuffer frame) throws IOException {
        while (frame.hasRemaining()) {
            to.write(frame);
        }
    }

    private static void drip(SocketChannel to, ByteBuffer frame) throws IOException {
        int end = frame.limit();
        for (int next = 1; next <= end; next++) {
            write(to, frame.limit(next));
            LockSupport.parkNanos(DRIP.toNanos());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.delete(socket);
    }
}
