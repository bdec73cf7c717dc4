package io.craton.hsm.actors.wire;

import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * Bytes from another node that are not a valid message of this version. The message describes the problem and never
 * quotes the bytes.
 */
public final class MalformedMessageException extends NotSerializableException {
    private static final long serialVersionUID = 1L;

    MalformedMessageException(String reason, @Nullable Throwable cause) {
        super(reason);
        if (cause != null) {
            initCause(cause);
        }
    }
}
