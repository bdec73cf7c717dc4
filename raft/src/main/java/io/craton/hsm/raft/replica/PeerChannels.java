package io.craton.hsm.raft.replica;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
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

    PeerChannels(RaftSettings settings) {
        RenewableTls material = settings.tls();
        this.tls = material == null ? null : GrpcUtil.buildSslContextForClient(PeerTls.clientConfig(material));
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
