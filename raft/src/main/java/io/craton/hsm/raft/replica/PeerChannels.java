package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.RaftPeer;
import java.util.Objects;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** Connects to the Raft ports of other nodes, for the small messages that are not part of Ratis. Thread-safe. */
final class PeerChannels {
    /** Null on a standalone node, which has no peers. */
    private final @Nullable SslContext tls;

    PeerChannels(@Nullable PeerCertificates peers) {
        this.tls = peers == null ? null : GrpcUtil.buildSslContextForClient(PeerTls.clientConfig(peers));
    }

    /** Does not block. Answers are handled on the network thread. */
    ManagedChannel connect(RaftPeer node) {
        return NettyChannelBuilder.forTarget(node.address())
                .proxyDetector(_ -> null)
                .sslContext(Objects.requireNonNull(tls))
                .disableRetry()
                .directExecutor()
                // Without a fixed window, gRPC measures the bandwidth with a ping after received data.
                .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                .build();
    }
}
