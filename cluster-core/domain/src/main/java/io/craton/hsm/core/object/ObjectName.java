package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import java.nio.charset.StandardCharsets;

/**
 * The label and ID of an object, as text of bounded length. Applications choose both, so escape them for every output.
 *
 * @param label CKA_LABEL as UTF-8; empty if there is none
 * @param id CKA_ID in hexadecimal; empty if there is none
 */
public record ObjectName(String label, String id) {
    /** More than any request names, except a derivation from many keys. Further objects stay without a name. */
    public static final int MAX_PER_REQUEST = 16;

    /** More bytes than can remain after shortening, so that a long attribute is never decoded completely. */
    private static final int MAX_DECODED_BYTES = 4 * (Printable.MAX_CHARS + 1);

    public ObjectName {
        label = Printable.shortened(label);
        id = Printable.shortened(id);
    }

    public static ObjectName of(Attributes attributes) {
        return new ObjectName(
                new String(start(attributes, AttributeType.LABEL), StandardCharsets.UTF_8),
                Octets.wrap(start(attributes, AttributeType.ID)).toHex());
    }

    private static byte[] start(Attributes attributes, AttributeType type) {
        Octets value = attributes.bytes(type).orElse(Octets.EMPTY);
        byte[] start = new byte[Math.min(value.length(), MAX_DECODED_BYTES)];
        for (int i = 0; i < start.length; i++) {
            start[i] = value.at(i);
        }
        return start;
    }
}
