package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Identifies a cluster key: 8 bytes derived from the key, the same on every node. It reveals nothing about the key and
 * may be displayed and logged.
 */
public record KeyId(Octets value) {
    public static final int BYTES = 8;

    private static final byte[] INFO = "craton-hsm cluster key id v1".getBytes(StandardCharsets.US_ASCII);

    public KeyId {
        if (value.length() != BYTES) {
            throw new IllegalArgumentException("a key id has " + BYTES + " bytes, not " + value.length());
        }
    }

    static KeyId of(byte[] key) {
        // Validated modules do not derive as few as 8 bytes.
        return new KeyId(Octets.copyOf(StorageCrypto.hkdf(key, new byte[0], INFO, ClusterKey.BYTES), 0, BYTES));
    }

    /** The cluster key that a blob names as the one that has sealed it. Only opening the blob confirms this. */
    public static Optional<KeyId> inBlob(Octets blob) {
        return RootSealer.keyOf(blob);
    }

    /** Hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(value.toByteArray());
    }
}
