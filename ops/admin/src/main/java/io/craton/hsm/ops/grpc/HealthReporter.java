package io.craton.hsm.ops.grpc;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.ops.grpc.v1.AuditGrpc;
import io.craton.hsm.ops.grpc.v1.ClusterGrpc;
import io.craton.hsm.ops.route.NodeAccess;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the gRPC health status (grpc.health.v1). The overall status says whether the node serves and is not draining; each service
 * reports whether it can answer.
 */
final class HealthReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthReporter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final HealthStatusManager statuses = new HealthStatusManager();
    private final NodeAccess node;
    private final OperatorTrail trail;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-grpc-health").factory());

    HealthReporter(NodeAccess node, OperatorTrail trail) {
        this.node = node;
        this.trail = trail;
        update();
        long every = INTERVAL.toMillis();
        var _ = worker.scheduleWithFixedDelay(this::update, every, every, TimeUnit.MILLISECONDS);
    }

    BindableService service() {
        return statuses.getHealthService();
    }

    private void update() {
        try {
            set(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, node.isReady());
            set(AuditGrpc.SERVICE_NAME, trail.isWritable());
            set(ClusterGrpc.SERVICE_NAME, node.admin().isPresent());
        } catch (RuntimeException e) {
            LOG.warn("cannot update the gRPC health status: {}", e.toString());
        }
    }

    private void set(String service, boolean serves) {
        statuses.setStatus(service, serves ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    @Override
    public void close() {
        worker.shutdownNow();
        statuses.enterTerminalState();
    }
}
