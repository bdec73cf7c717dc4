package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.auth.application.CommonName;
import io.craton.hsm.auth.application.LocalUser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/** A connected client that has not been identified yet. */
sealed interface ClientConnection {

    /** The answer to a probe on a node that is cut off. No refusal and no TLS record begins with it. */
    byte CUT_OFF = (byte) 0xFF;

    /** The blocking channel to the client. */
    ByteChannel channel();

    /** Answers a probe, which is a connection without data and therefore without TLS (ADR 54). */
    default void reportCutOff() throws IOException {
        ByteChannel plain = channel() instanceof TlsChannel tls ? tls.socket() : channel();
        plain.write(ByteBuffer.wrap(new byte[] {CUT_OFF}));
    }

    /** Identifies the client. Call after its first frame has arrived. */
    ClientIdentity identity() throws IOException;

    /**
     * Whether the client connected before the node knew the cluster time, so that its certificate may have expired. It is
     * served only while the node has no majority, and therefore no private or secret keys.
     */
    boolean isProvisional();

    /** Whether the client's process may still be running after its connections have closed. */
    boolean mayRun(long process);

    /** How to poll for the client's next request, if it can come soon enough. */
    Optional<BusyPoll> spin();

    /** The client's location, for the log. */
    String origin();

    /** The client's identity and location, for the log. */
    String description() throws IOException;

    /** A process on the node's machine, over the Unix socket. */
    record Local(SocketChannel channel) implements ClientConnection {
        @Override
        public ClientIdentity identity() throws IOException {
            return new ClientIdentity.Local(LocalUser.of(channel));
        }

        @Override
        public boolean isProvisional() {
            return false;
        }

        @Override
        public boolean mayRun(long process) {
            return LocalProcess.isRunning(process);
        }

        @Override
        public Optional<BusyPoll> spin() {
            return Runtime.getRuntime().availableProcessors() > 1
                    ? Optional.of(new BusyPoll(Channels.newInputStream(channel), System::nanoTime))
                    : Optional.empty();
        }

        @Override
        public String origin() {
            return "a process on this machine";
        }

        @Override
        public String description() throws IOException {
            LocalUser user = LocalUser.of(channel);
            return "a process of user " + user.name() + " and group " + user.group();
        }
    }

    /** A remote application, authenticated by its TLS certificate. */
    record Remote(TlsChannel channel, boolean isProvisional) implements ClientConnection {
        @Override
        public ClientIdentity identity() throws IOException {
            return ClientIdentity.of(channel.peerCertificate(), channel.address());
        }

        /** Proxies and firewalls close the connections of processes that are still running. */
        @Override
        public boolean mayRun(long process) {
            return true;
        }

        @Override
        public Optional<BusyPoll> spin() {
            return Optional.empty();
        }

        @Override
        public String origin() {
            return channel.address();
        }

        @Override
        public String description() throws IOException {
            return "the application " + CommonName.of(channel.peerCertificate()) + " at " + channel.address();
        }
    }
}
