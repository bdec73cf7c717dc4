package io.craton.hsm.ops.cluster.pkcs11;

import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.ops.cluster.GatewayConnection;
import io.craton.hsm.ops.cluster.GatewayConnection.Identity;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * An application that collects receipts and, unlike the client library, moves without presenting them. Its earlier
 * connections stay open. Not thread-safe.
 */
final class ReceiptClient implements AutoCloseable {
    private static final Wire.Attribute LABEL =
            new Wire.Attribute(Cka.LABEL, Slice.of("with a receipt".getBytes(StandardCharsets.UTF_8)));

    private final TestCluster cluster;
    private final AtomicLong sequence = new AtomicLong();
    private final List<GatewayConnection> connections = new ArrayList<>();
    private final List<Wire.Receipt> receipts = new ArrayList<>();

    ReceiptClient(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        connect(Identity.NEW);
    }

    private void connect(Identity identity) throws IOException {
        int moves = connections.size();
        List<String> nodes = cluster.nodes();
        connections.add(
                GatewayConnection.greeted(cluster.socket(nodes.get(moves % nodes.size())), identity, sequence, moves));
    }

    /** Continues on the next node. */
    void move() throws IOException {
        connect(here().identity());
    }

    GatewayConnection here() {
        return connections.getLast();
    }

    /** The connection from before the first move. */
    GatewayConnection first() {
        return connections.getFirst();
    }

    long open(int slot) throws IOException {
        return here().ask(new Request.OpenSession(slot, true), Reply.OpenSession.class)
                .session();
    }

    void logIn(long session) throws IOException {
        Slice pin = Slice.of(Files.readAllBytes(cluster.pinFile()));
        here().ask(new Request.Login(session, Cku.USER, pin), Reply.Login.class);
    }

    static Request creation(long session, boolean isPrivate) {
        return new Request.CreateObject(
                session,
                List.of(
                        new Wire.Attribute(Cka.CLASS, Slice.of(new byte[Long.BYTES])),
                        new Wire.Attribute(Cka.PRIVATE, Slice.of(new byte[] {(byte) (isPrivate ? 1 : 0)})),
                        LABEL));
    }

    long create(long session, boolean isPrivate) throws IOException {
        return here().askWithReceipt(creation(session, isPrivate), Reply.CreateObject.class, receipts)
                .object();
    }

    void destroy(long session, long object) throws IOException {
        here().askWithReceipt(new Request.DestroyObject(session, object), Reply.DestroyObject.class, receipts);
    }

    /** Returns the receipts that have arrived since the previous call. */
    List<Wire.Receipt> takeReceipts() {
        List<Wire.Receipt> taken = List.copyOf(receipts);
        receipts.clear();
        return taken;
    }

    Reply.PresentReceipts present(List<Wire.Receipt> presented) throws IOException {
        return here().ask(new Request.PresentReceipts(presented), Reply.PresentReceipts.class);
    }

    /** Brings the session to this node, and returns the version of its latest committed change. */
    long committed(long session) throws IOException {
        return present(List.of(new Wire.Receipt(session, 0, Slice.EMPTY)))
                .committed()
                .getFirst()
                .version();
    }

    /** The objects that this client has created in any session of the token. */
    List<Long> objects(long session) throws IOException {
        Request search = new Request.FindObjects(session, List.of(LABEL), 0, 0);
        return LongStream.of(here().ask(search, Reply.FindObjects.class).handles())
                .boxed()
                .toList();
    }

    @Override
    public void close() throws IOException {
        try {
            here().ask(new Request.Goodbye(), Reply.Goodbye.class);
        } finally {
            for (GatewayConnection connection : connections) {
                connection.close();
            }
        }
    }
}
