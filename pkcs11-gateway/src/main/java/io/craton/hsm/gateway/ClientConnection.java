package io.craton.hsm.gateway;

import io.craton.hsm.gateway.AllowList.Admission;
import io.craton.hsm.gateway.request.SlotSet;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A connected client that has not been identified yet. */
sealed interface ClientConnection {
    /** The blocking channel to the client. */
    ByteChannel channel();

    /** Identifies the client, or returns empty if it is not admitted. Call after its first frame has arrived. */
    Optional<Admission> admission() throws IOException;

    /** Whether the client's process may still be running after its connections have closed. */
    boolean mayRun(long process);

    /** How to poll for the client's next request, if it can come soon enough. */
    Optional<Spin> spin();

    /** The client's location, for the log. */
    String origin();

    /** The client's identity and location, for the log. */
    String description() throws IOException;

    /** A process on the node's machine, over the Unix socket. */
    record Local(SocketChannel channel, AllowList allowed) implements ClientConnection {
        @Override
        public Optional<Admission> admission() throws IOException {
            return allowed.admit(LocalUser.of(channel));
        }

        @Override
        public boolean mayRun(long process) {
            return LocalProcess.isRunning(process);
        }

        @Override
        public Optional<Spin> spin() {
            return Runtime.getRuntime().availableProcessors() > 1
                    ? Optional.of(new Spin(Channels.newInputStream(channel), System::nanoTime))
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
    record Remote(TlsChannel channel, AllowList allowed) implements ClientConnection {
        @Override
        public Optional<Admission> admission() throws IOException {
            X509Certificate certificate = channel.peerCertificate();
            SlotSet issued = IssuedSlots.of(certificate);
            return allowed.admit(CommonName.of(certificate), channel.address())
                    .map(admission ->
                            new Admission(admission.peer(), admission.slots().and(issued)));
        }

        /** Proxies and firewalls close the connections of processes that are still running. */
        @Override
        public boolean mayRun(long process) {
            return true;
        }

        @Override
        public Optional<Spin> spin() {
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
