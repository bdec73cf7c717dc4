package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;

/**
 * How far the keys of a token are converted from the format of version 1.0.0 (docs/internals/conversion.md).
 *
 * @param stage a number that only the converter knows
 * @param reached the last object that this stage has dealt with
 */
public record ConversionProgress(int stage, ObjectHandle reached) {
    public static final ConversionProgress NOT_BEGUN = new ConversionProgress(0, new ObjectHandle(0));
    public static final ConversionProgress DONE = new ConversionProgress(Byte.MAX_VALUE, new ObjectHandle(0));

    public boolean isDone() {
        return equals(DONE);
    }
}
