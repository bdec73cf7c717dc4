package io.craton.hsm.ops.metrics;

import static io.craton.hsm.ops.metrics.Metric.counter;
import static io.craton.hsm.ops.metrics.Metric.doubleGauge;
import static io.craton.hsm.ops.metrics.Metric.flag;
import static io.craton.hsm.ops.metrics.Metric.gauge;
import static io.craton.hsm.ops.metrics.Metric.latencyHistogram;
import static io.craton.hsm.ops.metrics.Metric.longGauge;
import static io.craton.hsm.ops.metrics.Metric.text;
import static io.craton.hsm.ops.metrics.MetricGroup.group;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Backend;
import io.craton.hsm.actors.admin.NodeDescription.Certificate;
import io.craton.hsm.actors.admin.NodeDescription.RefusedFiles;
import io.craton.hsm.actors.admin.NodeDescription.SelfTest;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import io.craton.hsm.ops.operators.SignInCount;
import io.craton.hsm.ops.route.cluster.MechanismResource;
import io.craton.hsm.ops.route.cluster.Quantiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Metrics of this node only: process, cryptography, gateway, sign-ins, certificates and self-tests. */
public final class NodeMetrics {
    static final double MICROS_PER_SECOND = 1e6;

    static final MetricGroup<?> NODE = group("node", "This node", "The process of this node.", NodeMetrics::self)
            .with(text("name", "Name of this node.", NodeDescription::node))
            .with(text("version", "Software version of this node.", NodeDescription::version))
            .with(flag("serving", "Whether this node serves applications.", NodeDescription::serving))
            .with(flag("sealed", "Whether this node waits for a passphrase, shares or its device.", _ -> false))
            .with(flag("draining", "Whether this node is drained.", NodeDescription::draining))
            .with(longGauge(
                    "uptime_seconds", Unit.SECONDS, "Time since the process started.", NodeDescription::uptimeSeconds))
            .with(gatewayCounter(
                    "anonymous_connections_closed",
                    "Connections without a credential that were closed for a limit or their deadline, on all ports."))
            .with(gatewayGauge(
                    "handshakes_waiting",
                    "TLS handshakes that wait for their turn, on all ports but the actor port. Many are a sign"
                            + " of a flood."))
            .with(gatewayCounter(
                    "tls_handshakes_refused",
                    "TLS handshakes that failed, on all ports. The node's log has the reasons."))
            .with(gatewayCounter(
                    "http_limits_exceeded", "HTTP requests that were ended for too many headers or unread frames."));

    static final MetricGroup<?> CRYPTO = group(
                    "crypto",
                    "Cryptographic operations",
                    "Operations on this node since it joined the cluster. Latency includes the time spent waiting.",
                    NodeMetrics::operations,
                    Label.of("mechanism"),
                    Label.of("operation"))
            .with(Crypto::use, counter("operations", "Successful operations.", OperationUse::done))
            .with(Crypto::use, counter("errors", "Failed operations.", OperationUse::refused))
            .with(Crypto::use, latencyQuantile("p50_seconds", "Median latency of successful operations.", 0.5))
            .with(
                    Crypto::use,
                    latencyQuantile("p99_seconds", "99th percentile latency of successful operations.", 0.99))
            .with(Crypto::use, latencyHistogram("seconds", "Latency of successful operations."));

    public static final MetricGroup<?> GATEWAY = group(
                    "gateway",
                    "Gateway",
                    "The gateway, which serves PKCS#11 applications on this node.",
                    NodeMetrics::self)
            .with(gatewayGauge("connections_open", "Open connections."))
            .with(gatewayGauge(
                    "applications_present", "Connected applications, including those that can still reconnect."))
            .with(gatewayGauge("quick_running", "Quick cryptographic operations in progress."))
            .with(gatewayGauge("quick_waiting", "Quick cryptographic operations waiting to start."))
            .with(gatewayGauge("slow_running", "Slow cryptographic operations in progress."))
            .with(gatewayGauge("slow_waiting", "Slow cryptographic operations waiting to start."))
            .with(gatewayGauge("pins_waiting", "PIN checks waiting to start."))
            .with(gatewayCounter("requests", "Answered requests, successful or not."))
            .with(gatewayCounter("requests_failed", "Requests that failed with an internal error."))
            .with(gatewayCounter("requests_refused", "Requests refused because the application exceeded a limit."))
            .with(gatewayCounter("busy_refusals", "Requests refused because the node was busy."))
            .with(gatewayCounter("deadlines_missed", "Requests that timed out."))
            .with(gatewayCounter("applications_gone", "Applications that exited or did not reconnect in time."))
            .with(gatewayCounter("connections_accepted", "Accepted connections."))
            .with(gatewayCounter("connections_refused", "Connections refused because of the connection limit."))
            .with(gatewayCounter("connections_failed", "Connections closed by an internal error."))
            .with(gatewayCounter(
                    "handshakes_refused",
                    "Refused handshakes. Causes: malformed message, different protocol version, invalid"
                            + " identity, or too many connections from the application."))
            .with(gatewayCounter("handshakes_timed_out", "Connections that sent no handshake in time."))
            .with(gatewayCounter("frames_truncated", "Connections that ended in the middle of a message."))
            .with(gatewayCounter("frames_oversize", "Messages with an invalid length."))
            .with(gatewayCounter("frames_unknown", "Messages of an unknown type."))
            .with(gatewayCounter("frames_malformed", "Messages with invalid fields."))
            .with(gatewayCounter(
                    "frames_stalled", "Connections that stalled while sending a message or receiving a reply."));

    static final MetricGroup<?> AUTH = group(
                    "auth",
                    "Operators",
                    "Operator authentications on this node. The provider \"certificate\" counts every request with a"
                            + " client certificate. The provider \"code\" counts one-time codes.",
                    NodeMetrics::providers,
                    Label.of("provider"))
            .with(counter("accepted", "Successful authentications.", SignInCount::accepted))
            .with(counter("failures", "Failed authentications.", SignInCount::failures));

    static final MetricGroup<?> TLS = group(
                    "tls",
                    "Certificates",
                    "A TLS certificate that this node uses.",
                    NodeMetrics::certificates,
                    Label.of("use"))
            .with(text(
                    "subject",
                    "Subject of the certificate.",
                    it -> it.certificate().subject()))
            .with(text(
                    "issuer",
                    "Issuer of the certificate.",
                    it -> it.certificate().issuer()))
            .with(text(
                    "fingerprint",
                    "SHA-256 fingerprint, in hexadecimal.",
                    it -> it.certificate().fingerprint()))
            .with(text(
                    "cert_not_after",
                    "Expiry time (ISO 8601).",
                    it -> it.notAfter().toString()))
            .with(longGauge(
                    "cert_not_after_seconds",
                    Unit.TIMESTAMP,
                    "Expiry time of the certificate.",
                    it -> it.notAfter().getEpochSecond()))
            .with(longGauge("days_left", Unit.DAYS, "Days until expiry.", Tls::daysLeft))
            .with(longGauge(
                    "loaded_timestamp_seconds",
                    Unit.TIMESTAMP,
                    "Time when the node loaded the certificate.",
                    it -> it.certificate().loadedMillis() / 1_000))
            .with(longGauge(
                    "refused_timestamp_seconds",
                    Unit.TIMESTAMP,
                    "Time when the node last refused new TLS files; 0 if the files on disk are in use.",
                    it -> it.refused().map(RefusedFiles::atMillis).orElse(0L) / 1_000))
            .with(
                    Tls::refused,
                    text(
                            "refused_reason",
                            "Why the node refused new TLS files; empty if the files on disk are in use.",
                            RefusedFiles::reason));

    static final MetricGroup<?> SELF_TEST = group(
                    "self_test",
                    "Self-tests",
                    "The latest self-tests of a cryptographic backend of this node.",
                    NodeMetrics::backends,
                    Label.of("name"))
            .with(flag("usable", "Whether the backend passed its self-tests.", Backend::usable))
            .with(text("version", "Version of the backend.", Backend::version))
            .with(text("detail", "Result of the self-tests, or why the backend is not used.", Backend::detail))
            .with(text(
                    "tested",
                    "Start time of the self-tests (ISO 8601).",
                    it -> Instant.ofEpochMilli(it.testedMillis()).toString()))
            .with(gauge("passed", "Number of passed self-tests.", NodeMetrics::passed))
            .with(gauge(
                    "failed", "Number of failed self-tests.", it -> it.tests().size() - passed(it)))
            .with(doubleGauge(
                    "duration_seconds",
                    Unit.SECONDS,
                    "Total duration of the self-tests.",
                    it -> it.tests().stream().mapToLong(SelfTest::micros).sum() / MICROS_PER_SECOND));

    private NodeMetrics() {}

    private record Crypto(Mechanism mechanism, Operation operation, NodeDescription node) {
        /** Empty until the operation is first used. */
        Optional<OperationUse> use() {
            return node.operations().stream()
                    .filter(it -> it.mechanism() == mechanism && it.operation() == operation)
                    .findFirst();
        }
    }

    private record Tls(Certificate certificate, Instant now) {
        Instant notAfter() {
            return Instant.ofEpochMilli(certificate.notAfterMillis());
        }

        long daysLeft() {
            return Duration.between(now, notAfter()).toDays();
        }

        Optional<RefusedFiles> refused() {
            return certificate.refused();
        }
    }

    private static List<Instance<NodeDescription>> self(Snapshot snapshot) {
        return List.of(Instance.of(snapshot.self()));
    }

    /** Includes unused operations, so that their MBeans exist from the start. */
    private static List<Instance<Crypto>> operations(Snapshot snapshot) {
        NodeDescription node = snapshot.self();
        return Stream.of(Mechanism.values())
                .flatMap(mechanism ->
                        Stream.of(Operation.values()).map(operation -> new Crypto(mechanism, operation, node)))
                .filter(it -> it.mechanism().does(it.operation()) || it.use().isPresent())
                .map(it -> Instance.of(it, it.mechanism().name(), MechanismResource.word(it.operation())))
                .toList();
    }

    private static List<Instance<SignInCount>> providers(Snapshot snapshot) {
        return snapshot.signIns().stream()
                .map(it -> Instance.of(it, it.provider()))
                .toList();
    }

    private static List<Instance<Tls>> certificates(Snapshot snapshot) {
        return snapshot.self().certificates().stream()
                .map(it -> Instance.of(new Tls(it, snapshot.time()), it.use()))
                .toList();
    }

    private static List<Instance<Backend>> backends(Snapshot snapshot) {
        return snapshot.self().backends().stream()
                .map(it -> Instance.of(it, it.name()))
                .toList();
    }

    private static Metric<OperationUse> latencyQuantile(String name, String help, double quantile) {
        return doubleGauge(
                name, Unit.SECONDS, help, use -> Quantiles.micros(use.buckets(), quantile) / MICROS_PER_SECOND);
    }

    private static Metric<NodeDescription> gatewayGauge(String name, String help) {
        return longGauge(name, Unit.NONE, help, gatewayValue(name));
    }

    private static Metric<NodeDescription> gatewayCounter(String name, String help) {
        return counter(name, help, gatewayValue(name));
    }

    /** The gateway reports {@code frames_stalled} as {@code framesStalled}. It reports nothing until it has started. */
    private static ToLongFunction<NodeDescription> gatewayValue(String name) {
        String key = name.replace("_", "");
        return node -> node.counters().stream()
                .filter(it -> it.name().equalsIgnoreCase(key))
                .mapToLong(NodeDescription.Counter::value)
                .sum();
    }

    private static int passed(Backend backend) {
        return (int) backend.tests().stream().filter(SelfTest::passed).count();
    }
}
