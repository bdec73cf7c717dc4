package io.craton.hsm.formats.statement;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's attestation key, and its successor while that waits for a certificate. Immutable.
 *
 * @param chain PEM: the certificate of the active key, followed by its CAs; empty without an active key
 */
public record AttestationKeys(Optional<Key> active, String chain, Optional<Key> pending) {
    public static final AttestationKeys BLANK = new AttestationKeys(Optional.empty(), "", Optional.empty());

    public static final int MAX_CHAIN_CHARS = 16 * 1024;

    private static final int VERSION = 1;
    private static final String WHAT = "attestation keys";

    /**
     * A P-256 key.
     *
     * @param publicKey a SubjectPublicKeyInfo
     * @param sealed the private key under the cluster key, with the public key as its context
     */
    public record Key(Octets publicKey, Octets sealed) {
        public String fingerprint() {
            return Sha256.hex(publicKey.toByteArray());
        }
    }

    /** The only event. */
    public record Replaced(AttestationKeys keys) {
        public byte[] encode() {
            return keys.encode();
        }

        public static Replaced decode(byte[] bytes) {
            return new Replaced(AttestationKeys.decode(bytes));
        }
    }

    public AttestationKeys {
        if (active.isEmpty() != chain.isEmpty() || chain.length() > MAX_CHAIN_CHARS) {
            throw new CorruptRecordException(WHAT + " with a chain of " + chain.length() + " characters");
        }
    }

    public byte[] encode() {
        return SmallRecord.write(VERSION, out -> {
            write(active, out);
            out.writeUTF(chain);
            write(pending, out);
        });
    }

    /** @throws CorruptRecordException if the bytes are not from {@link #encode} */
    public static AttestationKeys decode(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, in -> new AttestationKeys(key(in), in.readUTF(), key(in)));
    }

    private static void write(Optional<Key> key, DataOutputStream out) throws IOException {
        out.writeBoolean(key.isPresent());
        if (key.isPresent()) {
            for (Octets part : List.of(key.get().publicKey(), key.get().sealed())) {
                out.writeShort(part.length());
                out.write(part.toByteArray());
            }
        }
    }

    private static Optional<Key> key(DataInputStream in) throws IOException {
        return in.readBoolean() ? Optional.of(new Key(octets(in), octets(in))) : Optional.empty();
    }

    private static Octets octets(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return Octets.wrap(bytes);
    }
}
