package io.craton.hsm.audit;

import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import java.io.IOException;

/** An external collector of audit records. Used by one thread. */
public interface Destination {
    /** A lower-case name for the destination's cursor file. */
    String name();

    /** The address, for log messages. */
    String address();

    /** How many recent records can be lost when a connection breaks. That many are resent. */
    int repeated();

    Connection connect() throws IOException;

    /** An open connection. It is discarded after any error. */
    interface Connection extends AutoCloseable {
        void send(ChainLink link, byte[] line) throws IOException;

        /** Sends the latest checkpoint of the cluster's tree. */
        void send(Checkpoint.Signed checkpoint) throws IOException;

        /** Sends any buffered data. */
        void flush() throws IOException;

        @Override
        void close() throws IOException;
    }
}
