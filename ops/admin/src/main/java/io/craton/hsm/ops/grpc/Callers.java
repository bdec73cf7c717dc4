package io.craton.hsm.ops.grpc;

import com.google.protobuf.MessageLite;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.ops.http.CallerGate;
import io.craton.hsm.ops.http.RouteCaller.UnauthenticatedCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Stores the address and credentials of each caller in the call's context, identifies a connection that shows a valid
 * sign-in token, and refuses long messages from strangers. Thread-safe.
 */
final class Callers implements ServerInterceptor {
    /** Enough for health checks and reflection. A parsed message can take a hundred times its length on the heap. */
    static final int MAX_STRANGER_MESSAGE_BYTES = 512;

    private static final Context.Key<UnauthenticatedCaller> CALLER = Context.key("caller");
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final SessionGate gate;
    private final OpenConnections open;

    Callers(SessionGate gate, OpenConnections open) {
        this.gate = gate;
        this.open = open;
    }

    /** The caller of the call that this thread serves. */
    static UnauthenticatedCaller current() {
        return CALLER.get();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        UnauthenticatedCaller caller = new UnauthenticatedCaller(
                source(call), chain(call.getAttributes()), Optional.ofNullable(headers.get(AUTHORIZATION)));
        boolean isIdentified = identify(call, caller);
        ServerCall.Listener<Q> listener =
                Contexts.interceptCall(Context.current().withValue(CALLER, caller), call, headers, next);
        return isIdentified ? listener : new StrangerListener<>(call, listener);
    }

    /** Whether the caller has a certificate or a valid sign-in token. */
    private boolean identify(ServerCall<?, ?> call, UnauthenticatedCaller caller) {
        if (!caller.chain().isEmpty()) {
            return true;
        }
        boolean isSignedIn = caller.authorization().isPresent()
                && gate.look(caller.chain(), caller.authorization()) instanceof CallerGate.Decision.Known;
        if (isSignedIn && call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer) {
            var _ = open.identified(peer);
        }
        return isSignedIn;
    }

    private static final class StrangerListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private boolean isRefused;

        StrangerListener(ServerCall<Q, ?> call, ServerCall.Listener<Q> next) {
            super(next);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (isRefused) {
                return;
            }
            isRefused = ((MessageLite) message).getSerializedSize() > MAX_STRANGER_MESSAGE_BYTES;
            if (isRefused) {
                call.close(
                        Status.UNAUTHENTICATED.withDescription("A request of this length needs a valid credential."),
                        new Metadata());
            } else {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!isRefused) {
                super.onHalfClose();
            }
        }
    }

    private static String source(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
                ? peer.getAddress().getHostAddress()
                : "";
    }

    /** The client's certificates from the TLS handshake; empty if it presented none. */
    static List<X509Certificate> chain(Attributes connection) {
        SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return List.of();
        }
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            // The client presented no certificate.
            return List.of();
        }
    }
}
