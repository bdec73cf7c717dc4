package io.craton.hsm.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;

/** A listening TCP port. Its connections use TCP_NODELAY, and keep-alives detect a dead peer within 90 seconds. */
final class ListeningPort implements Listener {
    /** Connections that the kernel queues while the acceptor is busy. A refused client retries. */
    private static final int BACKLOG = 1_024;

    private static final int KEEP_ALIVE_IDLE_SECONDS = 45;
    private static final int KEEP_ALIVE_EVERY_SECONDS = 15;
    private static final int KEEP_ALIVE_PROBES = 3;

    private final ServerSocketChannel channel;

    private ListeningPort(ServerSocketChannel channel) {
        this.channel = channel;
    }

    static ListeningPort open(String host, int port) throws GatewayStartException {
        try {
            ServerSocketChannel channel = ServerSocketChannel.open();
            try {
                return new ListeningPort(channel.bind(new InetSocketAddress(host, port), BACKLOG));
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            throw new GatewayStartException(
                    "gateway port " + host + ":" + port + ": cannot listen (" + e.getMessage() + ")", e);
        }
    }

    int port() throws IOException {
        return ((InetSocketAddress) channel.getLocalAddress()).getPort();
    }

    @Override
    public SocketChannel accept() throws IOException {
        SocketChannel client = channel.accept();
        try {
            return client.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                    .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEP_ALIVE_IDLE_SECONDS)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEP_ALIVE_EVERY_SECONDS)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEP_ALIVE_PROBES);
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
