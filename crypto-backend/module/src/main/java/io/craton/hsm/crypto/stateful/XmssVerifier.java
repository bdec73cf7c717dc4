package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.stateful.XmssScheme;
import io.craton.hsm.crypto.backend.OctetKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Verifies XMSS and XMSS^MT (RFC 8391, algorithms 14 and 17). Bouncy Castle 1.86 cannot be used: with 192-bit hashes,
 * it begins their input with 24 bytes where SP 800-208 has four, and so rejects valid signatures.
 */
public record XmssVerifier(XmssScheme scheme, Octets publicKey) implements OctetKey.Verifying {

    @Override
    public String getAlgorithm() {
        return scheme.keyType().name();
    }

    @Override
    public boolean verify(byte[] message, byte[] signature) {
        if (signature.length != scheme.signatureBytes()) {
            return false;
        }
        ByteBuffer parts = ByteBuffer.wrap(signature);
        long index = 0;
        for (int i = 0; i < scheme.indexBytes(); i++) {
            index = (index << Byte.SIZE) | Byte.toUnsignedInt(parts.get());
        }
        if (index < 0 || index >= scheme.signatures()) {
            return false;
        }
        XmssHypertree hypertree = new XmssHypertree(scheme);
        byte[] root = hypertree.root(publicKey);
        int height = scheme.heights().getFirst();
        byte[] node = message;
        for (int layer = 0; layer < scheme.layers(); layer++) {
            long indexOnLayer = index >> (layer * height);
            try (XmssKeys keys =
                    new XmssKeys(scheme, new byte[0], hypertree.publicSeed(publicKey), layer, indexOnLayer >> height)) {
                byte[] hash = layer == 0 ? keys.hashMessage(keys.read(parts), root, index, message) : node;
                node = keys.rootFrom((int) (indexOnLayer % (1 << height)), hash, parts);
            }
        }
        return MessageDigest.isEqual(node, root);
    }
}
