package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.ApplicationLimits;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.gateway.wire.Wire;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A gateway's listeners, access rules and limits.
 *
 * @param socket the path of the Unix socket; its directory must exist
 * @param node this node's name, sent to clients in the handshake
 * @param maxConnections maximum concurrent connections on the Unix socket; each has a thread
 * @param maxFrameBytes the longest frame accepted, excluding its length prefix; at most the protocol's limit
 * @param handshakeTimeout the time allowed from accepting a connection to its handshake
 * @param stallTimeout the time allowed to receive one frame or send one reply, from its first byte; a connection may be
 *     idle between frames indefinitely
 * @param goneGrace how long an application may have no connection before it counts as gone
 * @param network empty if remote applications cannot connect
 * @param limits the limits of an application that has none of its own
 * @param approvedMode whether this node runs in approved mode (FIPS 140-3); sent to clients
 * @param isCutOff whether the node has lost contact with its cluster; sent in answer to probes
 */
public record GatewaySettings(
        Path socket,
        String node,
        int maxConnections,
        int maxFrameBytes,
        Duration handshakeTimeout,
        Duration stallTimeout,
        Duration goneGrace,
        Optional<NetworkSettings> network,
        AdmissionControl admission,
        ApplicationLimits limits,
        boolean approvedMode,
        BooleanSupplier isCutOff) {
    /** Threads of blocked connections are cheap, and a process needs one connection for each of its busy threads. */
    public static final int DEFAULT_MAX_CONNECTIONS = 256;

    public GatewaySettings {
        if (maxConnections < 1 || maxFrameBytes < 1 || maxFrameBytes > Wire.MAX_FRAME_BYTES) {
            throw new IllegalArgumentException(
                    "invalid limits: connections " + maxConnections + ", frame bytes " + maxFrameBytes);
        }
        requirePositive(handshakeTimeout, "handshake timeout");
        requirePositive(stallTimeout, "stall timeout");
        requirePositive(goneGrace, "grace period for disconnected applications");
    }

    /** The defaults, for {@code socket} of {@code node}. They admit nobody. */
    public static GatewaySettings of(Path socket, String node) {
        return new GatewaySettings(
                socket,
                node,
                DEFAULT_MAX_CONNECTIONS,
                Wire.MAX_FRAME_BYTES,
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                Duration.ofMillis(500),
                Optional.empty(),
                AdmissionControl.fixed(new AllowList(ApplicationRegistry.BLANK)),
                ApplicationLimits.DEFAULT,
                false,
                () -> false);
    }

    public GatewaySettings withMaxConnections(int connections) {
        return with(draft -> draft.maxConnections = connections);
    }

    public GatewaySettings withTimeouts(Duration handshake, Duration stall, Duration grace) {
        return with(draft -> {
            draft.handshakeTimeout = handshake;
            draft.stallTimeout = stall;
            draft.goneGrace = grace;
        });
    }

    public GatewaySettings withNetwork(Optional<NetworkSettings> reached) {
        return with(draft -> draft.network = reached);
    }

    public GatewaySettings withAdmission(AdmissionControl control) {
        return with(draft -> draft.admission = control);
    }

    public GatewaySettings withLimits(ApplicationLimits each) {
        return with(draft -> draft.limits = each);
    }

    public GatewaySettings withApprovedMode(boolean approved) {
        return with(draft -> draft.approvedMode = approved);
    }

    public GatewaySettings withCutOff(BooleanSupplier check) {
        return with(draft -> draft.isCutOff = check);
    }

    private GatewaySettings with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return new GatewaySettings(
                socket,
                node,
                draft.maxConnections,
                maxFrameBytes,
                draft.handshakeTimeout,
                draft.stallTimeout,
                draft.goneGrace,
                draft.network,
                draft.admission,
                draft.limits,
                draft.approvedMode,
                draft.isCutOff);
    }

    /** A mutable copy of the settings that can be changed. */
    private static final class Draft {
        int maxConnections;
        Duration handshakeTimeout;
        Duration stallTimeout;
        Duration goneGrace;
        Optional<NetworkSettings> network;
        AdmissionControl admission;
        ApplicationLimits limits;
        boolean approvedMode;
        BooleanSupplier isCutOff;

        Draft(GatewaySettings from) {
            maxConnections = from.maxConnections;
            handshakeTimeout = from.handshakeTimeout;
            stallTimeout = from.stallTimeout;
            goneGrace = from.goneGrace;
            network = from.network;
            admission = from.admission;
            limits = from.limits;
            approvedMode = from.approvedMode;
            isCutOff = from.isCutOff;
        }
    }

    private static void requirePositive(Duration duration, String name) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(name + " must be above zero: " + duration);
        }
    }
}
