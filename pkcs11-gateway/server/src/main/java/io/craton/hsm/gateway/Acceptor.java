package io.craton.hsm.gateway;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of one listener on a dedicated thread until closed. Thread-safe. */
final class Acceptor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

    /** The pause after a failed accept, which usually means that file descriptors have run out. */
    private static final long PAUSE_MILLIS = 100;

    /** How long to wait for a thread that has been told to stop. */
    private static final Duration THREAD_END = Duration.ofMillis(200);

    /** Handles an accepted connection. */
    interface Handler {
        void take(SocketChannel client) throws IOException;
    }

    private final Listener listener;
    private final Handler handler;
    private final Thread thread;
    private final CountDownLatch closing = new CountDownLatch(1);

    Acceptor(String name, Listener listener, Handler handler) {
        this.listener = listener;
        this.handler = handler;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::acceptAll);
    }

    void start() {
        thread.start();
    }

    private void acceptAll() {
        while (listener.isOpen()) {
            try {
                handler.take(listener.accept());
            } catch (IOException e) {
                if (listener.isOpen()) {
                    LOG.warn("cannot accept a connection: {}", e.getMessage());
                    pause();
                }
            }
        }
    }

    private void pause() {
        try {
            boolean unused = closing.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** No connection is accepted after this returns. */
    @Override
    public void close() {
        closing.countDown();
        try {
            listener.close();
        } catch (IOException e) {
            LOG.warn("cannot close a gateway listener: {}", e.getMessage());
        }
        try {
            if (!thread.join(THREAD_END)) {
                LOG.warn("a gateway acceptor thread did not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
