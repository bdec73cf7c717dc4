package io.craton.hsm.gateway.wire;

import java.io.IOException;

/** The peer violated the protocol, so the connection must be closed. The message never quotes the bytes. */
public final class MalformedFrameException extends IOException {
    private static final long serialVersionUID = 1L;

    public MalformedFrameException(String message) {
        super(message);
    }
}
