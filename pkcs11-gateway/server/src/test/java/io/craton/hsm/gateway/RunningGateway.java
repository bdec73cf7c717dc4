package io.craton.hsm.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A gateway in front of an in-memory node, on a socket in a directory of its own. */
final class RunningGateway implements AutoCloseable {
    final InterceptedHsm hsm;
    final Path socket;
    final GatewayServer server;

    private RunningGateway(InterceptedHsm hsm, Path socket, GatewayServer server) {
        this.hsm = hsm;
        this.socket = socket;
        this.server = server;
    }

    static RunningGateway start() throws IOException, GatewayStartException {
        return start(settings -> settings);
    }

    static RunningGateway start(UnaryOperator<GatewaySettings> changes) throws IOException, GatewayStartException {
        return start(changes, List::of);
    }

    /** @param gateways the addresses to advertise to clients */
    static RunningGateway start(UnaryOperator<GatewaySettings> changes, Supplier<List<String>> gateways)
            throws IOException, GatewayStartException {
        Path socket = Files.createTempDirectory("gateway").resolve("pkcs11.sock");
        InterceptedHsm hsm = InterceptedHsm.withDemoToken();
        return new RunningGateway(
                hsm, socket, GatewayServer.start(changes.apply(Registered.openGateway(socket)), hsm, gateways));
    }

    GatewayClient client() throws IOException {
        return GatewayClient.open(socket);
    }

    GatewayMetrics metrics() {
        return server.metrics();
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.delete(socket.getParent());
        if (server.metrics().connectionsFailed() != 0) {
            throw new AssertionError("a connection failed");
        }
    }
}
