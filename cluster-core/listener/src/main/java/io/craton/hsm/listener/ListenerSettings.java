package io.craton.hsm.listener;

import io.craton.hsm.core.tls.RenewableTls;

/**
 * The address and TLS settings of a listener.
 *
 * @param port 0 selects a free port
 * @param tls the server certificate and the clients' certificate authorities; client certificates of other
 *     authorities fail the handshake
 */
public record ListenerSettings(String host, int port, RenewableTls tls) {}
