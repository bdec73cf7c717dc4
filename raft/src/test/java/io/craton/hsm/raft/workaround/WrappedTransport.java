package io.craton.hsm.raft.workaround;

import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The gRPC transport with a node's workarounds, but without TLS. Ratis instantiates it by class name. */
final class WrappedTransport implements RpcType {
    private static final String WRAPPER = "craton.wrapper";

    /** Returns the server as the transport sees it. */
    interface Wrapper extends UnaryOperator<RaftServer> {}

    static Parameters parameters(Wrapper wrapper) {
        Parameters parameters = new Parameters();
        parameters.put(WRAPPER, wrapper, Wrapper.class);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (builder, _) -> builder.intercept(new LateSnapshotAnswers()));
        return parameters;
    }

    @Override
    public String name() {
        return WrappedTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                return super.newRaftServerRpc(
                        parameters.get(WRAPPER, Wrapper.class).apply(server));
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return new ConsistentAppender(division, leader, follower);
            }
        };
    }
}
