package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The messages to a sealed node. It has no actor system, and listens on its actor port itself. Each TLS connection
 * carries one request and one reply. Secrets travel only in requests, so a node never gives one to a caller: it sends
 * them to the addresses of members. Stateless.
 */
final class UnsealProtocol {
    /** The ALPN name. An actor system does not select it, and is then sent nothing. */
    static final String NAME = "craton-unseal/1";

    private static final int DESCRIBE = 1;
    private static final int OFFER = 2;
    private static final int OPEN = 3;
    private static final int MAX_CHALLENGES = 4;

    private UnsealProtocol() {}

    sealed interface Request extends AutoCloseable {
        /** Wipes the secrets. */
        @Override
        default void close() {}
    }

    record Describe() implements Request {}

    /** @param file the sender's key file, which the shares open; the receiver's may have an older protection */
    record Offer(ProtectedKeyFile file, List<OfferedShare> shares) implements Request {
        @Override
        public void close() {
            shares.forEach(offered -> offered.share().close());
        }
    }

    /** @param left the time until it expires */
    record OfferedShare(Share share, Duration left) {}

    /** The answer to the receiver's challenges. */
    record Open(Secret fileKey) implements Request {
        @Override
        public void close() {
            fileKey.close();
        }
    }

    /** @param shares the numbers of the shares that the node has of the offered set */
    record Reply(boolean isSealed, List<Integer> shares, List<Octets> challenges) {}

    static void write(DataOutputStream out, Request request) throws IOException {
        switch (request) {
            case Describe() -> out.writeByte(DESCRIBE);
            case Offer(ProtectedKeyFile file, List<OfferedShare> shares) -> {
                out.writeByte(OFFER);
                SmallRecord.writeOctets(out, Octets.wrap(file.bytes()));
                out.writeByte(shares.size());
                for (OfferedShare offered : shares) {
                    writeAndWipe(out, offered.share().text());
                    out.writeLong(offered.left().toMillis());
                }
            }
            case Open(Secret fileKey) -> {
                out.writeByte(OPEN);
                writeAndWipe(out, fileKey.withBytes(byte[]::clone));
            }
        }
        out.flush();
    }

    private static void writeAndWipe(DataOutputStream out, byte[] secret) throws IOException {
        try {
            out.writeByte(secret.length);
            out.write(secret);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    static Request readRequest(DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case DESCRIBE -> new Describe();
            case OFFER -> readOffer(in);
            case OPEN -> new Open(SecretMemory.ofProcess().take(readSecret(in)));
            default -> throw new IOException("unknown request");
        };
    }

    private static Offer readOffer(DataInputStream in) throws IOException {
        List<OfferedShare> shares = new ArrayList<>();
        try {
            ProtectedKeyFile file =
                    ProtectedKeyFile.parse(SmallRecord.readOctets(in).toByteArray());
            for (int left = count(in, ShareSet.MAX_SHARES); left > 0; left--) {
                byte[] text = readSecret(in);
                try {
                    Duration lifetime = Duration.ofMillis(in.readLong());
                    shares.add(new OfferedShare(Share.parse(text), lifetime));
                } finally {
                    Arrays.fill(text, (byte) 0);
                }
            }
            return new Offer(file, shares);
        } catch (IOException | InvalidShareException | CorruptRecordException e) {
            shares.forEach(offered -> offered.share().close());
            throw new IOException("invalid offer of shares: " + e.getMessage(), e);
        }
    }

    private static byte[] readSecret(DataInputStream in) throws IOException {
        byte[] secret = new byte[in.readUnsignedByte()];
        in.readFully(secret);
        return secret;
    }

    static void write(DataOutputStream out, Reply reply) throws IOException {
        out.writeBoolean(reply.isSealed());
        out.writeByte(reply.shares().size());
        for (int number : reply.shares()) {
            out.writeByte(number);
        }
        out.writeByte(reply.challenges().size());
        for (Octets challenge : reply.challenges()) {
            SmallRecord.writeOctets(out, challenge);
        }
        out.flush();
    }

    static Reply readReply(DataInputStream in) throws IOException {
        boolean isSealed = in.readBoolean();
        List<Integer> shares = new ArrayList<>();
        for (int left = count(in, ShareSet.MAX_SHARES); left > 0; left--) {
            shares.add(in.readUnsignedByte());
        }
        List<Octets> challenges = new ArrayList<>();
        for (int left = count(in, MAX_CHALLENGES); left > 0; left--) {
            challenges.add(SmallRecord.readOctets(in));
        }
        return new Reply(isSealed, shares, challenges);
    }

    private static int count(DataInputStream in, int max) throws IOException {
        int count = in.readUnsignedByte();
        if (count > max) {
            throw new IOException("a list has more than " + max + " entries");
        }
        return count;
    }
}
