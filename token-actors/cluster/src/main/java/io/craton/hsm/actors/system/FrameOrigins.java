package io.craton.hsm.actors.system;

import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.ArteryControlFormats;
import org.apache.pekko.remote.ArteryControlFormats.UniqueAddress;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every frame on an incoming connection comes from the node whose key the peer has, and that this
 * node is still a member. Pekko trusts the origin that a frame claims, so without this check one node could impersonate
 * another, and a removed node could keep using its connections. Frames have the layout of Artery over TCP (Pekko 1.x,
 * {@code TcpFraming} and {@code EnvelopeBuffer}) with compression off ({@code node.conf}). Not thread-safe.
 */
final class FrameOrigins implements WatchedEngine.Watch {
    private static final int CONNECTION_BYTES = 5;
    private static final int LENGTH_BYTES = 4;
    private static final int HEADER_BYTES = 28;
    private static final int INCARNATION_AT = 4;
    private static final int SERIALIZER_AT = 12;
    private static final int MANIFEST_AT = 24;

    /** The serializer ID of Artery's control messages. */
    private static final int CONTROL_SERIALIZER = 17;

    /** Larger than any valid frame ({@code maximum-frame-size}). */
    private static final int MAX_FRAME_BYTES = 4 << 20;

    private enum Part {
        CONNECTION,
        LENGTH,
        HEADER,
        CONTROL_FRAME
    }

    private final Roster roster;
    private final Supplier<MemberKeys> recorded;
    private final Incarnations incarnations;
    private @Nullable NodeCredential shown;

    /** The part that is being read into {@code read}. */
    private Part part = Part.CONNECTION;

    private ByteBuffer read = buffer(CONNECTION_BYTES);
    private int frameBytes;

    /** Bytes of the current frame that remain to be skipped. */
    private int toSkip;

    /** The inputs of the last successful check, which nearly every frame repeats. */
    private List<NodeAddress> checkedNodes = List.of();

    private MemberKeys checkedKeys = MemberKeys.NONE;
    private long checkedIncarnation;

    /** @param incarnations shared by all connections of this node */
    FrameOrigins(Roster roster, Supplier<MemberKeys> recorded, Incarnations incarnations) {
        this.recorded = recorded;
        this.roster = roster;
        this.incarnations = incarnations;
    }

    /** Whether the certificate belongs to a current member of the cluster. */
    static boolean isOfMember(NodeCredential shown, List<NodeAddress> nodes, MemberKeys keys) {
        return nodes.stream().anyMatch(node -> keys.accepts(node.name(), shown));
    }

    private static SSLPeerUnverifiedException unverified(String reason) {
        return new SSLPeerUnverifiedException(reason);
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void inspect(SSLSession session, ByteBuffer decrypted) throws SSLException {
        NodeCredential credential = shown;
        if (credential == null) {
            credential = NodeCredential.ofPeer(session);
            shown = credential;
        }
        while (decrypted.hasRemaining()) {
            if (toSkip > 0) {
                int bytes = Math.min(toSkip, decrypted.remaining());
                decrypted.position(decrypted.position() + bytes);
                toSkip -= bytes;
            } else {
                int bytes = Math.min(read.remaining(), decrypted.remaining());
                read.put(read.position(), decrypted, decrypted.position(), bytes);
                read.position(read.position() + bytes);
                decrypted.position(decrypted.position() + bytes);
                if (!read.hasRemaining()) {
                    next(credential, read);
                }
            }
        }
    }

    private void expect(Part next, int bytes) {
        part = next;
        read = buffer(bytes);
    }

    private void next(NodeCredential credential, ByteBuffer whole) throws SSLException {
        switch (part) {
            case CONNECTION -> expect(Part.LENGTH, LENGTH_BYTES);
            case LENGTH -> {
                frameBytes = whole.getInt(0);
                if (frameBytes <= HEADER_BYTES || frameBytes > MAX_FRAME_BYTES) {
                    throw new SSLException("a frame of " + frameBytes + " bytes");
                }
                expect(Part.HEADER, HEADER_BYTES);
            }
            case HEADER -> {
                checkIncarnation(credential, whole.getLong(INCARNATION_AT));
                if (whole.getInt(SERIALIZER_AT) == CONTROL_SERIALIZER) {
                    expect(Part.CONTROL_FRAME, frameBytes);
                    read.put(whole.flip());
                } else {
                    toSkip = frameBytes - HEADER_BYTES;
                    expect(Part.LENGTH, LENGTH_BYTES);
                }
            }
            case CONTROL_FRAME -> {
                Optional<UniqueAddress> claimed = claimed(whole);
                if (claimed.isPresent()) {
                    checkClaim(credential, claimed.get());
                }
                expect(Part.LENGTH, LENGTH_BYTES);
            }
        }
    }

    private void checkIncarnation(NodeCredential credential, long incarnation) throws SSLException {
        List<NodeAddress> nodes = roster.nodes();
        MemberKeys keys = recorded.get();
        if (nodes.equals(checkedNodes) && keys.equals(checkedKeys) && incarnation == checkedIncarnation) {
            return;
        }
        if (!isOfMember(credential, nodes, keys)) {
            throw unverified(
                    "the peer's certificate no longer belongs to a node of this cluster: the node was renewed or removed");
        }
        Optional<String> owner = incarnations.nodeOf(incarnation);
        if (owner.isPresent() && !keys.accepts(owner.get(), credential)) {
            throw unverified("the peer sent a frame as " + owner.get() + " without that node's certificate");
        }
        checkedNodes = nodes;
        checkedKeys = keys;
        checkedIncarnation = incarnation;
    }

    /** The sender that a control message claims. */
    private static Optional<UniqueAddress> claimed(ByteBuffer frame) throws SSLException {
        try {
            int manifestAt = frame.getInt(MANIFEST_AT);
            byte[] manifest = new byte[frame.getShort(manifestAt)];
            frame.get(manifestAt + Short.BYTES, manifest);
            ByteBuffer message = frame.flip().position(manifestAt + Short.BYTES + manifest.length);
            return switch (new String(manifest, StandardCharsets.US_ASCII)) {
                case "a" ->
                    Optional.of(
                            ArteryControlFormats.Quarantined.parseFrom(message).getFrom());
                case "b", "c", "e" ->
                    Optional.of(ArteryControlFormats.MessageWithAddress.parseFrom(message)
                            .getAddress());
                case "d" ->
                    Optional.of(
                            ArteryControlFormats.HandshakeReq.parseFrom(message).getFrom());
                default -> Optional.empty();
            };
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException | NegativeArraySizeException e) {
            throw new SSLException("malformed control message", e);
        }
    }

    private void checkClaim(NodeCredential credential, UniqueAddress claimed) throws SSLException {
        List<NodeAddress> nodes = roster.nodes();
        String host = claimed.getAddress().getHostname();
        int port = claimed.getAddress().getPort();
        Optional<String> node = nodes.stream()
                .filter(each -> each.host().equals(host) && each.actorPort() == port)
                .map(NodeAddress::name)
                .filter(name -> recorded.get().accepts(name, credential))
                .findFirst();
        if (node.isEmpty()) {
            throw unverified("the peer sent a message as " + host + ":" + port + " without that node's certificate");
        }
        Optional<String> owner = incarnations.nodeOf(claimed.getUid());
        if (owner.isPresent() && !owner.equals(node)) {
            throw unverified(node.get() + " claims the actor system UID of " + owner.get());
        }
        incarnations.add(node.get(), claimed.getUid());
    }
}
