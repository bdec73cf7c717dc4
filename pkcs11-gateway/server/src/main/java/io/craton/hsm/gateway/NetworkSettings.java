package io.craton.hsm.gateway;

import io.craton.hsm.core.tls.RenewableTls;

/**
 * The listener for remote applications.
 *
 * @param port 0 picks a free port
 * @param tls the node's certificate and the CAs for applications; other certificates fail the handshake
 * @param maxConnections maximum concurrent connections of applications, in addition to those on the Unix socket; each has a thread
 */
public record NetworkSettings(String host, int port, RenewableTls tls, int maxConnections) {
    public NetworkSettings {
        if (maxConnections < 1) {
            throw new IllegalArgumentException("invalid limits: connections " + maxConnections);
        }
    }
}
