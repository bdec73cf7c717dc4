package io.craton.hsm.raft.election;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * One heartbeat for all groups, from one node to another. See {@code SharedHeartbeats}.
 *
 * <p>Format: the sender in UTF-8 and the two lists, each after its length in two bytes. An element is the UUID of a
 * group and a term. Numbers are big-endian. Further bytes are ignored, so that a later version can add fields.
 *
 * @param leads the groups that the sender leads, and in which the receiver is up to date
 * @param follows the elements of the receiver's latest {@code leads} that the sender has accepted
 */
public record SharedHeartbeat(String sender, List<Term> leads, List<Term> follows) {
    /** Enough for all groups. */
    static final int MAX_BYTES = 8 << 10;

    private static final int TERM_BYTES = 3 * Long.BYTES;

    /** A term of a group. */
    public record Term(UUID group, long number) {}

    public static final MethodDescriptor.Marshaller<SharedHeartbeat> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(SharedHeartbeat heartbeat) {
            return new ByteArrayInputStream(heartbeat.encode());
        }

        @Override
        public SharedHeartbeat parse(InputStream in) {
            try {
                // gRPC knows the length of a message, so this allocates no more than that.
                return decode(ByteBuffer.wrap(in.readNBytes(Math.min(in.available(), MAX_BYTES))));
            } catch (IOException | BufferUnderflowException e) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("malformed heartbeat")
                        .asRuntimeException();
            }
        }
    };

    private byte[] encode() {
        byte[] name = sender.getBytes(StandardCharsets.UTF_8);
        ByteBuffer out =
                ByteBuffer.allocate(3 * Character.BYTES + name.length + (leads.size() + follows.size()) * TERM_BYTES);
        out.putChar((char) name.length).put(name);
        put(out, leads);
        put(out, follows);
        return out.array();
    }

    private static void put(ByteBuffer out, List<Term> terms) {
        out.putChar((char) terms.size());
        for (Term term : terms) {
            UUID group = term.group();
            out.putLong(group.getMostSignificantBits())
                    .putLong(group.getLeastSignificantBits())
                    .putLong(term.number());
        }
    }

    private static SharedHeartbeat decode(ByteBuffer in) {
        byte[] name = new byte[in.getChar()];
        in.get(name);
        return new SharedHeartbeat(new String(name, StandardCharsets.UTF_8), terms(in), terms(in));
    }

    private static List<Term> terms(ByteBuffer in) {
        List<Term> terms = new ArrayList<>();
        for (int left = in.getChar(); left > 0; left--) {
            terms.add(new Term(new UUID(in.getLong(), in.getLong()), in.getLong()));
        }
        return terms;
    }
}
