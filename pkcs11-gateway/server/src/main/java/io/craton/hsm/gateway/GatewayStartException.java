package io.craton.hsm.gateway;

import org.jspecify.annotations.Nullable;

/** A gateway could not listen. The one-line message gives the address and the reason. */
public final class GatewayStartException extends Exception {
    private static final long serialVersionUID = 1L;

    GatewayStartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
