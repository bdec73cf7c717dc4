package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ResourceLimits;

/**
 * Limits that stop one application from exhausting a node. All processes of an application count together.
 *
 * @param connections Unix socket and TLS connections combined; further ones are sent to another node
 * @param sessions sessions on this node; further ones get CKR_SESSION_COUNT
 * @param requestBytes total size of the large requests being read or answered; a request that does not fit within a
 *     second gets CKR_DEVICE_MEMORY
 */
public record ApplicationLimits(int connections, int sessions, int requestBytes) {
    /** Room for one request of the largest size that any protocol accepts. */
    public static final int MIN_REQUEST_BYTES = 1088 * 1024;

    /**
     * Seven eighths of a gateway's connections, three quarters of a token's sessions, and thirty requests of the
     * maximum size.
     */
    public static final ApplicationLimits DEFAULT = new ApplicationLimits(224, 12_288, 32 * 1024 * 1024);

    public ApplicationLimits {
        if (connections < 1 || sessions < 1 || requestBytes < MIN_REQUEST_BYTES) {
            throw new IllegalArgumentException("invalid per-application limits: connections " + connections
                    + ", sessions " + sessions + ", request bytes " + requestBytes);
        }
    }

    /** These limits, except where an application has its own. */
    ApplicationLimits overriddenBy(ResourceLimits own) {
        return new ApplicationLimits(
                orElse(own.connections(), connections),
                orElse(own.sessions(), sessions),
                orElse(own.requestMegabytes() * 1024 * 1024, requestBytes));
    }

    private static int orElse(int own, int ofNode) {
        return own == ResourceLimits.NODE_DEFAULT ? ofNode : own;
    }
}
