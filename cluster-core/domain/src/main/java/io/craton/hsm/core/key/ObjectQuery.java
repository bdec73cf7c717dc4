package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;

/**
 * A filter and page position for listing objects.
 *
 * @param wanted attribute values that must all match
 * @param labelPart text that the label must contain, ignoring case; empty for any label
 * @param after the last object of the previous page
 */
public record ObjectQuery(Attributes wanted, String labelPart, ObjectHandle after, int limit) {
    /** The length of the text and of all wanted values together. */
    public long length() {
        return labelPart.length()
                + wanted.asMap().values().stream()
                        .mapToLong(value -> value instanceof AttributeValue.Bytes(Octets it) ? it.length() : 1)
                        .sum();
    }
}
