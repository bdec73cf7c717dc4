package io.craton.hsm.listener;

import io.craton.hsm.core.tls.RenewableTls;

/**
 * The address and TLS settings of a listener.
 *
 * @param port 0 selects a free port
 * @param tls the server certificate and the clients' certificate authorities; client certificates of other
 *     authorities fail the handshake
 * @param acceptsPlainHttp whether an HTTPS port also serves HTTP/1.1 without TLS; only for development mode
 */
public record ListenerSettings(String host, int port, RenewableTls tls, boolean acceptsPlainHttp) {
    /** A listener that accepts only TLS. */
    public ListenerSettings(String host, int port, RenewableTls tls) {
        this(host, port, tls, false);
    }

    public ListenerSettings withPlainHttp(boolean isAccepted) {
        return new ListenerSettings(host, port, tls, isAccepted);
    }
}
