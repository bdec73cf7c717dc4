package io.craton.hsm.gateway;

import io.craton.hsm.core.tls.OpenConnections;
import java.util.concurrent.Semaphore;

/** A connection's share of the limit of its listener. */
sealed interface ConnectionPermit {
    /** Called when the client turns out to be a known application. False if the listener has no room for it. */
    boolean identified();

    void release();

    /** The operating system names the user of a local connection, so its permit is acquired when it is accepted. */
    record Local(Semaphore permits) implements ConnectionPermit {
        @Override
        public boolean identified() {
            return true;
        }

        @Override
        public void release() {
            permits.release();
        }
    }

    record Remote(OpenConnections open, Object connection) implements ConnectionPermit {
        @Override
        public boolean identified() {
            return open.identified(connection);
        }

        @Override
        public void release() {
            open.closed(connection);
        }
    }
}
