package io.craton.hsm.ops.setup.join;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.cluster.NodeFile;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.EnumMap;
import java.util.Map;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSocket;

/**
 * The messages on a connection: one request and one reply. Each is a sequence of fields with a four-byte length. The
 * request ends with a signature of the node's key over a value that is unique to the TLS connection (RFC 8446, section
 * 7.5), which proves possession of the key and cannot be replayed.
 */
final class JoinCodec {
    /** Its number changes when nodes can no longer work together, so that a join fails before it uses its token. */
    static final String PROTOCOL = "craton-hsm join 2";

    /** The longest field of a request is a host name. */
    static final int MAX_FIELD_BYTES = 256;

    private static final int MAX_REASON_BYTES = 16 * 1024;

    /** As for the PEM files of a node. */
    private static final int MAX_FILE_BYTES = 1024 * 1024;

    private static final String SIGNATURE = "SHA256withECDSA";
    private static final int KEY_BITS = 256;

    private final SSLSocket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    /** The handshake must be complete. */
    JoinCodec(SSLSocket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    void write(JoinRequest request, PrivateKey key) throws IOException, GeneralSecurityException {
        Signature proof = Signature.getInstance(SIGNATURE);
        proof.initSign(key);
        proof.update(channelBinding());
        text(PROTOCOL);
        text(request.step().name());
        text(request.token().text());
        text(request.name());
        text(request.host());
        text(Integer.toString(request.level()));
        field(request.key().getEncoded());
        field(proof.sign());
        out.flush();
    }

    /** @throws ProtocolException if the request is malformed, or its sender does not have the key */
    JoinRequest readRequest() throws IOException {
        if (!readText(MAX_FIELD_BYTES).equals(PROTOCOL)) {
            throw new ProtocolException("unknown protocol; install the same version of Craton HSM on both machines");
        }
        try {
            JoinRequest request = new JoinRequest(
                    JoinRequest.Step.valueOf(readText(MAX_FIELD_BYTES)),
                    JoinToken.parse(readText(MAX_FIELD_BYTES)),
                    readText(MAX_FIELD_BYTES),
                    readText(MAX_FIELD_BYTES),
                    Integer.parseInt(readText(MAX_FIELD_BYTES)),
                    KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(readField(MAX_FIELD_BYTES))));
            if (!isProven(request.key(), readField(MAX_FIELD_BYTES))) {
                throw new ProtocolException("the request is not signed with the node's P-256 key");
            }
            return request;
        } catch (GeneralSecurityException | RuntimeException e) {
            // The cause is dropped because its message may quote the request.
            throw new ProtocolException("malformed request");
        }
    }

    private boolean isProven(PublicKey key, byte[] signature) throws IOException, GeneralSecurityException {
        Signature proof = Signature.getInstance(SIGNATURE);
        proof.initVerify(key);
        proof.update(channelBinding());
        return key instanceof ECPublicKey point
                && point.getParams().getOrder().bitLength() == KEY_BITS
                && proof.verify(signature);
    }

    private byte[] channelBinding() throws IOException {
        return ((ExtendedSSLSession) socket.getSession())
                .exportKeyingMaterialData("EXPORTER-Channel-Binding", PROTOCOL.getBytes(US_ASCII), 32);
    }

    void write(JoinReply reply) throws IOException {
        switch (reply) {
            case JoinReply.Files(Map<NodeFile, byte[]> files) -> {
                text("files");
                for (Map.Entry<NodeFile, byte[]> file : files.entrySet()) {
                    text(file.getKey().name());
                    field(file.getValue());
                }
                text("");
            }
            case JoinReply.Added() -> text("added");
            case JoinReply.Wait(String reason) -> {
                text("wait");
                text(reason);
            }
            case JoinReply.Refused(String reason) -> {
                text("refused");
                text(reason);
            }
        }
        out.flush();
    }

    JoinReply readReply() throws IOException {
        return switch (readText(MAX_FIELD_BYTES)) {
            case "files" -> new JoinReply.Files(readFiles());
            case "added" -> new JoinReply.Added();
            case "wait" -> new JoinReply.Wait(readReason());
            case "refused" -> new JoinReply.Refused(readReason());
            default -> throw new ProtocolException("unknown reply");
        };
    }

    private Map<NodeFile, byte[]> readFiles() throws IOException {
        Map<NodeFile, byte[]> files = new EnumMap<>(NodeFile.class);
        for (String name = readText(MAX_FIELD_BYTES); !name.isEmpty(); name = readText(MAX_FIELD_BYTES)) {
            try {
                if (files.put(NodeFile.valueOf(name), readField(MAX_FILE_BYTES)) != null) {
                    throw new ProtocolException("a file was sent twice");
                }
            } catch (IllegalArgumentException e) {
                throw new ProtocolException("unknown file; install the same version of Craton HSM on both machines");
            }
        }
        return files;
    }

    /** It is shown on a terminal. */
    private String readReason() throws IOException {
        return readText(MAX_REASON_BYTES).replaceAll("\\p{C}", " ");
    }

    private void text(String value) throws IOException {
        field(value.getBytes(UTF_8));
    }

    private void field(byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    private String readText(int maxBytes) throws IOException {
        return new String(readField(maxBytes), UTF_8);
    }

    private byte[] readField(int maxBytes) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > maxBytes) {
            throw new ProtocolException("a field is longer than " + maxBytes + " bytes");
        }
        byte[] value = new byte[length];
        in.readFully(value);
        return value;
    }
}
