package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.files.SetupException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The files of a first node n1 at 192.0.2.11, and its join listener on loopback. No node is running. */
public final class JoinFixture implements RunningCluster, AutoCloseable {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    final Installation first;
    final JoinTokens tokens;
    final List<String> log = new CopyOnWriteArrayList<>();
    public final List<String> members = new CopyOnWriteArrayList<>(List.of("n1"));
    volatile List<String> changing = List.of();
    volatile int level = BuildLevel.get();
    volatile boolean replacingKey;
    volatile Approval approval = new Approval.Granted();
    volatile @Nullable String failure;
    volatile Duration elapsed = Duration.ZERO;
    JoinServer server;

    private final Path directory;

    public JoinFixture(Path directory) {
        this.directory = directory;
        this.first = machine("first");
        NewCluster.onThisMachine(first, "test", new Node("n1", "192.0.2.11", Ports.STANDARD));
        this.tokens = new JoinTokens(first, this, this::now);
        this.server = new JoinServer(first, ANY_PORT, this, this::now, log::add);
    }

    Instant now() {
        return Instant.now().plus(elapsed);
    }

    void restartListener() {
        server.close();
        server = new JoinServer(first, ANY_PORT, this, this::now, log::add);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    }

    public JoinToken token() {
        return tokens.create(Duration.ofHours(1));
    }

    public String state(JoinToken token) {
        return new TokenStore(first).find(token.id()).orElseThrow().describe(now());
    }

    public Installation machine(String name) {
        Path root = directory.resolve(name);
        return new Installation(root.resolve("etc"), root.resolve("data"), root.resolve("run"), null);
    }

    /** As a new run of {@code join} on the machine. */
    public Joiner joiner(String machine, JoinToken token) {
        return new Joiner(machine(machine), address(), token);
    }

    public Optional<String> install(String machine, JoinToken token, String host) {
        return joiner(machine, token).install("", host, UnaryOperator.identity());
    }

    @Override
    public Members members() {
        return new Members(List.copyOf(members), changing, level);
    }

    @Override
    public boolean isReplacingKey() {
        return replacingKey;
    }

    @Override
    public Approval approval(Node node) {
        failIfAsked();
        return approval;
    }

    @Override
    public void add(Node node) {
        members.add(node.name());
    }

    private void failIfAsked() {
        String message = failure;
        if (message != null) {
            throw new SetupException(message);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
