package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code KeyCompressionType} that this server uses. */
public enum KeyCompressionType implements Enumerated {
    EC_PUBLIC_KEY_TYPE_UNCOMPRESSED,
    EC_PUBLIC_KEY_TYPE_X9_62_COMPRESSED_PRIME,
    EC_PUBLIC_KEY_TYPE_X9_62_COMPRESSED_CHAR2,
    EC_PUBLIC_KEY_TYPE_X9_62_HYBRID
}
