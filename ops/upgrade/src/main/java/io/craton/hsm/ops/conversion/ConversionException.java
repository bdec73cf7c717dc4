package io.craton.hsm.ops.conversion;

import org.jspecify.annotations.Nullable;

/** The node must not start yet, and version 1.0.0 can still use its data. The message is one line for operators. */
public final class ConversionException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isTemporary;

    private ConversionException(String line, @Nullable Throwable cause, boolean isTemporary) {
        super(line, cause);
        this.isTemporary = isTemporary;
    }

    static ConversionException permanent(String line, @Nullable Throwable cause) {
        return new ConversionException(line, cause, false);
    }

    static ConversionException temporary(String line, @Nullable Throwable cause) {
        return new ConversionException(line, cause, true);
    }

    /** Whether the node should keep running and try again, for example until its disk has room. */
    public boolean isTemporary() {
        return isTemporary;
    }
}
