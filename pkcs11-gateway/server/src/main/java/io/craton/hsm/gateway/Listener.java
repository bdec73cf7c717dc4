package io.craton.hsm.gateway;

import java.io.IOException;
import java.nio.channels.SocketChannel;

/** A listening socket. */
interface Listener extends AutoCloseable {
    /** Blocks until a client connects. Throws if the listener is closed. */
    SocketChannel accept() throws IOException;

    boolean isOpen();

    @Override
    void close() throws IOException;
}
