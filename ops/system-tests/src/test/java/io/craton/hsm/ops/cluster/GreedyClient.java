package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Cko;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.MalformedFrameException;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A process without a PIN that takes memory until the node refuses. It speaks the wire protocol. Not thread-safe. */
public final class GreedyClient implements AutoCloseable {
    private static final int DEADLINE_MILLIS = 60_000;
    private static final int LARGE_BYTES = 60_000;

    private final SocketChannel channel;
    private long sequence;

    public GreedyClient(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        var _ = ask(new Request.Handshake(
                        Wire.MAGIC, Wire.MIN_VERSION, Wire.MAX_VERSION, Slice.EMPTY, Slice.EMPTY, 0, "test"))
                .orElseThrow();
    }

    /** Empty, like the results of the following methods, if the node has no memory for it. */
    public Optional<Long> open(int slot) throws IOException {
        return ask(new Request.OpenSession(slot, true)).map(reply -> ((Reply.OpenSession) reply).session());
    }

    /** Generates an AES key with this label and ID. */
    public Optional<Long> generateKey(long session, boolean onToken, String name) throws IOException {
        List<Wire.Attribute> template = List.of(
                flag(Cka.TOKEN, onToken),
                flag(Cka.PRIVATE, false),
                number(Cka.VALUE_LEN, 32),
                text(Cka.LABEL, name),
                text(Cka.ID, name));
        return ask(new Request.GenerateKey(session, new Wire.MechanismUse(Ckm.AES_KEY_GEN, Slice.EMPTY), template))
                .map(reply -> ((Reply.GenerateKey) reply).object());
    }

    /** Creates a large session object. */
    Optional<Long> createData(long session) throws IOException {
        List<Wire.Attribute> template = List.of(
                number(Cka.CLASS, Cko.DATA),
                flag(Cka.PRIVATE, false),
                new Wire.Attribute(Cka.VALUE, Slice.of(new byte[LARGE_BYTES])));
        return ask(new Request.CreateObject(session, template)).map(reply -> ((Reply.CreateObject) reply).object());
    }

    /** Fills one session after another with large objects, until the first object of a session has no room. */
    public void fillSessions(int slot) throws IOException {
        Optional<Long> session = open(slot);
        while (session.isPresent() && createData(session.get()).isPresent()) {
            while (createData(session.get()).isPresent()) {
                // A session has a limit of its own.
            }
            session = open(slot);
        }
    }

    /** The objects with this label. */
    public long[] find(long session, String label) throws IOException {
        Request search = new Request.FindObjects(session, List.of(text(Cka.LABEL, label)), 0, 10);
        return ((Reply.FindObjects) ask(search).orElseThrow()).handles();
    }

    /** Any refusal other than CKR_DEVICE_MEMORY fails the test. */
    public Optional<Reply> ask(Request request) throws IOException {
        WireWriter out = new WireWriter();
        Frames.write(out, new RequestHeader(request.type(), 0, sequence, sequence, DEADLINE_MILLIS), request);
        sequence++;
        for (ByteBuffer frame = ByteBuffer.wrap(out.copy()); frame.hasRemaining(); ) {
            channel.write(frame);
        }
        int length = read(Frames.PREFIX_BYTES).getInt();
        WireReader in = new WireReader(read(length).array(), 0, length);
        try {
            ReplyHeader header = ReplyHeader.read(in);
            assertThat(Ckr.name(header.code())).isIn(Ckr.name(Ckr.OK), Ckr.name(Ckr.DEVICE_MEMORY));
            return header.code() == Ckr.OK ? Optional.of(Reply.decode(header.type(), in)) : Optional.empty();
        } catch (MalformedFrameException e) {
            throw new IOException(e);
        }
    }

    private ByteBuffer read(int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("the node has closed the connection");
            }
        }
        return buffer.flip();
    }

    private static Wire.Attribute flag(long type, boolean value) {
        return new Wire.Attribute(type, Slice.of(new byte[] {(byte) (value ? 1 : 0)}));
    }

    private static Wire.Attribute number(long type, long value) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return new Wire.Attribute(type, Slice.of(bytes.putLong(value).array()));
    }

    private static Wire.Attribute text(long type, String value) {
        return new Wire.Attribute(type, Slice.of(value.getBytes(StandardCharsets.UTF_8)));
    }

    /** Ends the process, which closes its sessions. */
    @Override
    public void close() throws IOException {
        try (channel) {
            var _ = ask(new Request.Goodbye()).orElseThrow();
        }
    }
}
