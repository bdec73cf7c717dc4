package io.craton.hsm.kms.aws;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.object.StableIdentity;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The start of a symmetric ciphertext, which lets Decrypt work without a key ID. Applications store ciphertexts, so the
 * format in docs/reference/aws-api.md must stay readable.
 */
record CiphertextHeader(String keyUid, int version) {
    /** In its encoded form. */
    static final int MAX_CONTEXT_BYTES = 8_192;

    /** No associated data of XKS begins with this byte, so neither API decrypts the ciphertexts of the other. */
    private static final byte FORMAT = (byte) 0xC1;

    private static final int UID_BYTES = StableIdentity.UID_CHARS / 2;

    private static final int BYTES = 1 + Integer.BYTES + UID_BYTES;

    /** Leaves the buffer at the end of the header. */
    static CiphertextHeader read(ByteBuffer blob) {
        if (blob.remaining() < BYTES || blob.get() != FORMAT) {
            throw AwsError.undecryptable();
        }
        int version = blob.getInt();
        byte[] uid = new byte[UID_BYTES];
        blob.get(uid);
        return new CiphertextHeader(HexFormat.of().formatHex(uid), version);
    }

    /** With the result of AES-GCM, this is the ciphertext. With the encoded context, it is the associated data. */
    byte[] followedBy(byte[] rest) {
        return ByteBuffer.allocate(BYTES + rest.length)
                .put(FORMAT)
                .putInt(version)
                .put(HexFormat.of().parseHex(keyUid))
                .put(rest)
                .array();
    }

    /** The names and values of an encryption context, sorted by name, each after its length. */
    static byte[] encoded(@Nullable Map<String, String> context) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (context != null) {
            new TreeMap<>(context).forEach((name, value) -> {
                append(out, name);
                append(out, value);
            });
        }
        return out.toByteArray();
    }

    private static void append(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        // The encoder replaces unpaired surrogates, so that different contexts would become the same.
        if (out.size() + Short.BYTES + bytes.length > MAX_CONTEXT_BYTES
                || !new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw Refusal.malformed(
                    "An encryption context must be Unicode text of at most " + MAX_CONTEXT_BYTES + " bytes.");
        }
        out.write(bytes.length >> Byte.SIZE);
        out.write(bytes.length);
        out.writeBytes(bytes);
    }
}
