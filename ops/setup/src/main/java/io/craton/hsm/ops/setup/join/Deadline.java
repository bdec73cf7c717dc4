package io.craton.hsm.ops.setup.join;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Closes a socket at a fixed time, unless this is closed first. Unlike a read timeout, it also stops a peer that sends
 * one byte at a time, or does not read.
 */
final class Deadline implements AutoCloseable {
    private final CompletableFuture<Boolean> passed = new CompletableFuture<>();

    /** @param socket the TCP socket, because closing a TLS socket can block */
    Deadline(Socket socket, Duration limit) {
        var _ = passed.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(late -> {
                    if (late) {
                        abort(socket);
                    }
                });
    }

    static void abort(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is unusable either way.
        }
    }

    @Override
    public void close() {
        passed.complete(false);
    }
}
