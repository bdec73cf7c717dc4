package io.craton.hsm.raft.workaround;

import io.craton.hsm.core.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** Servers of unmodified Ratis, with its own gRPC transport on the loopback address. */
final class PlainRatis implements AutoCloseable {
    static final RaftGroupId GROUP = RaftGroupId.randomId();
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path directory;
    private final List<RaftServer> servers = new ArrayList<>();

    PlainRatis(Path directory) {
        this.directory = directory;
    }

    /** The description of an assertion that a defect is still there. */
    static String remove(String workaround) {
        return "Ratis no longer behaves as docs/internals/ratis-workarounds.md says: remove the workaround "
                + workaround;
    }

    static RaftPeer peer(String name) {
        return RaftPeer.newBuilder()
                .setId(name)
                .setAddress("127.0.0.1:" + FreePorts.take())
                .build();
    }

    static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    /** Whether the thread waits somewhere inside this method. */
    static boolean isIn(Thread thread, String method) {
        return thread.getState() != Thread.State.RUNNABLE
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    /** Starts a server that begins no election, unless {@code settings} shortens its timeouts. */
    RaftServer.Division start(
            RaftPeer self, List<RaftPeer> peers, StateMachine machine, Consumer<RaftProperties> settings)
            throws IOException {
        return start(self, peers, machine, settings, new Parameters());
    }

    RaftServer.Division start(
            RaftPeer self,
            List<RaftPeer> peers,
            StateMachine machine,
            Consumer<RaftProperties> settings,
            Parameters parameters)
            throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directoryOf(self)));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(
                properties, NetUtils.createSocketAddr(self.getAddress()).getPort());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(600_000));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(700_000));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);

        settings.accept(properties);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(self.getId())
                .setGroup(RaftGroup.valueOf(GROUP, peers))
                .setStateMachine(machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setParameters(parameters)
                .build();
        servers.add(server);
        server.start();
        return server.getDivision(GROUP);
    }

    File directoryOf(RaftPeer peer) {
        return directory.resolve(peer.getId().toString()).toFile();
    }

    @Override
    public void close() throws IOException {
        for (RaftServer server : servers.reversed()) {
            server.close();
        }
    }
}
