package io.craton.hsm.ops.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.ops.metrics.Metric;
import io.craton.hsm.ops.metrics.NodeMetrics;
import io.craton.hsm.ops.metrics.PrometheusExporter;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.metrics.SlotReadings;
import io.craton.hsm.ops.operators.SignInCount;
import io.craton.hsm.ops.route.ClusterOfTwo;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** MBeans and Prometheus report the same metrics under corresponding names. */
class FigureNamesTest {
    private static final Set<String> FIGURES = Set.of("int", "long", "double", "boolean");

    /** MBeans have no histograms. */
    private static final String HISTOGRAM = "craton_crypto_seconds";

    /** Prometheus omits these until there is an alert, a call, a backup or a measurement. */
    private static final Set<String> WITHOUT_SAMPLE = Set.of(
            "craton_alert_start_timestamp_seconds",
            "craton_application_calls",
            "craton_application_delayed",
            "craton_application_denied",
            "craton_application_throttled",
            "craton_backup_last_timestamp_seconds",
            "craton_disk_free_bytes",
            "craton_disk_size_bytes",
            "craton_key_uses",
            "craton_kms_requests");

    private static final List<String> GATEWAY = NodeMetrics.GATEWAY.metrics().stream()
            .map(Metric::attributeName)
            .map(name -> name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1))
            .toList();

    private final ClusterOfTwo cluster = new ClusterOfTwo(InMemoryNode.withDemoToken());
    private final Readings readings = readings(cluster);
    private final PrometheusExporter metrics = new PrometheusExporter(readings);

    @AfterEach
    void close() {
        metrics.close();
    }

    private static Readings readings(ClusterOfTwo cluster) {
        NodeDescription known = cluster.self();
        List<Long> buckets = new ArrayList<>(java.util.Collections.nCopies(OperationUse.BUCKETS, 0L));
        buckets.set(3, 7L);
        NodeDescription busy = new NodeDescription(
                known.node(),
                known.version(),
                known.levels(),
                0,
                known.uptimeSeconds(),
                known.serving(),
                known.draining(),
                known.groups(),
                known.certificates(),
                known.backends(),
                GATEWAY.stream().map(name -> new Counter(name, 5)).toList(),
                List.of(new OperationUse(Mechanism.ECDSA, Operation.SIGN, 2, 560_000, buckets)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new NodeDescription.CryptoStatus(false, ""),
                List.of());
        NodeAccess node = new FakeNode(cluster.admin(), busy);
        return readings(node);
    }

    private static Readings readings(NodeAccess node) {
        return new Readings(
                node,
                "test",
                new SlotReadings(node),
                () -> List.of(new SignInCount("certificate", 3, 1)),
                Clock.systemUTC());
    }

    private MBeanServer beans() {
        MBeanServer server = MBeanServerFactory.newMBeanServer(Names.DOMAIN);
        var _ = register(server, readings, "n1", "n2");
        return server;
    }

    private static BeanSet register(MBeanServer server, Readings readings, String... nodes) {
        return new BeanSet(
                server, readings, new ClusterOperations(List.of(), new MemoryTrail().operators()), List.of(nodes));
    }

    private static String snake(String name) {
        return name.replaceAll("(?<!^)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    private Set<String> ofBeans() throws Exception {
        MBeanServer server = beans();
        Set<String> names = new TreeSet<>();
        for (ObjectName bean : server.queryNames(new ObjectName("craton:*"), null)) {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
                if (FIGURES.contains(attribute.getType())) {
                    names.add("craton_" + snake(bean.getKeyProperty("type")) + "_" + snake(attribute.getName()));
                }
            }
        }
        return names;
    }

    private Set<String> ofMetrics() {
        Stream<String> scraped = Pattern.compile("(?m)^# TYPE (craton_\\S+) ")
                .matcher(metrics.scrape().text())
                .results()
                .map(found -> found.group(1).replaceAll("_total$", ""))
                .filter(name -> !name.equals(HISTOGRAM));
        return Stream.concat(scraped, WITHOUT_SAMPLE.stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void figuresOfBeansAndMetricsHaveTheSameNames() throws Exception {
        assertThat(ofMetrics()).hasSizeGreaterThan(50).containsExactlyElementsOf(ofBeans());
    }

    @Test
    void figuresHaveTheSameValues() throws Exception {
        MBeanServer server = beans();
        String text = metrics.scrape().text();
        ObjectName ecdsa = new ObjectName("craton:type=Crypto,mechanism=ECDSA,operation=sign");

        assertThat(server.getAttribute(ecdsa, "Operations")).isEqualTo(7L);
        assertThat(server.getAttribute(ecdsa, "Errors")).isEqualTo(2L);
        assertThat(server.getAttribute(ecdsa, "P50Seconds")).isEqualTo(75e-6);
        assertThat(server.getAttribute(new ObjectName("craton:type=Gateway"), "FramesStalled"))
                .isEqualTo(5L);
        assertThat(server.getAttribute(new ObjectName("craton:type=SelfTest,name=jdk"), "Passed"))
                .isEqualTo(1);
        assertThat(server.getAttribute(new ObjectName("craton:type=Slot,id=1"), "Reachable"))
                .isEqualTo(false);
        assertThat(text)
                .contains(
                        "craton_crypto_operations_total{mechanism=\"ECDSA\",operation=\"sign\"} 7.0",
                        "craton_crypto_errors_total{mechanism=\"ECDSA\",operation=\"sign\"} 2.0",
                        "craton_crypto_p50_seconds{mechanism=\"ECDSA\",operation=\"sign\"} 7.5E-5",
                        "craton_crypto_seconds_bucket{mechanism=\"ECDSA\",operation=\"sign\",le=\"1.0E-4\"} 7",
                        "craton_crypto_seconds_sum{mechanism=\"ECDSA\",operation=\"sign\"} 5.6E-4",
                        "craton_gateway_frames_stalled_total 5.0",
                        "craton_self_test_passed{name=\"jdk\"} 1",
                        "craton_slot_reachable{id=\"1\"} 0",
                        "craton_auth_failures_total{provider=\"certificate\"} 1.0");
    }

    @Test
    void unknownValuesHaveNoSampleAndADefaultAttribute() throws Exception {
        MBeanServer server = beans();

        assertThat(server.getAttribute(new ObjectName("craton:type=Slot,id=1"), "Objects"))
                .isEqualTo(0);
        assertThat(server.getAttribute(new ObjectName("craton:type=Peer,id=n2"), "LastContactSeconds"))
                .isEqualTo(-1L);
        assertThat(metrics.scrape().text())
                .contains("craton_slot_objects{id=\"0\"}", "craton_peer_lag_entries{group=\"g1\",id=\"n1\"} 0")
                .doesNotContain("craton_slot_objects{id=\"1\"}", "craton_peer_last_contact_seconds{id=\"n2\"}");
    }

    @Test
    void everyAttributeHasItsDeclaredOpenType() throws Exception {
        MBeanServer server = beans();
        for (ObjectName bean : server.queryNames(new ObjectName("craton:*"), null)) {
            MBeanAttributeInfo[] attributes = server.getMBeanInfo(bean).getAttributes();
            String[] names =
                    Stream.of(attributes).map(MBeanAttributeInfo::getName).toArray(String[]::new);
            assertThat(server.getAttributes(bean, names).asList())
                    .extracting(it -> MetricBean.typeName(it.getValue().getClass()))
                    .containsExactly(Stream.of(attributes)
                            .map(MBeanAttributeInfo::getType)
                            .toArray(String[]::new))
                    .isSubsetOf("boolean", "int", "long", "double", "java.lang.String");
        }
    }

    public interface SlotMXBean {
        boolean isReachable();

        int getFailedLogins();
    }

    @Test
    void typedProxiesReadAttributes() throws Exception {
        SlotMXBean slot = JMX.newMXBeanProxy(beans(), new ObjectName("craton:type=Slot,id=0"), SlotMXBean.class);

        assertThat(slot.isReachable()).isTrue();
        assertThat(slot.getFailedLogins())
                .isEqualTo(readings.slots().token(new SlotId(0)).orElseThrow().userPinFailures());
    }

    @Test
    void removesTheBeanOfANodeThatIsNoMember() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer(Names.DOMAIN);
        BeanSet beans = register(server, readings, "n1", "n9");
        ObjectName peers = new ObjectName("craton:type=Peer,*");
        assertThat(server.queryNames(peers, null)).hasSize(3);

        beans.update(readings.snapshot());

        assertThat(server.queryNames(peers, null))
                .extracting(it -> it.getKeyProperty("id"))
                .containsOnly("n1", "n2");
    }

    @Test
    void aRejoiningNodeReportsNothingAboutTheCluster() {
        Readings rejoining = readings(new FakeNode());
        MBeanServer server = MBeanServerFactory.newMBeanServer(Names.DOMAIN);
        var _ = register(server, rejoining, "n1");

        assertThatThrownBy(() -> server.getAttribute(Names.CLUSTER, "Voters")).hasMessageContaining("rejoining");
        try (PrometheusExporter exporter = new PrometheusExporter(rejoining)) {
            assertThat(exporter.scrape().text())
                    .contains("craton_node_serving 0")
                    .doesNotContain("craton_cluster_", "craton_peer_");
        }
    }

    @Test
    void theMetricsPageNamesEveryMetric() throws Exception {
        String page = java.nio.file.Files.readString(Repository.resolve("docs/reference/metrics.md"));
        Set<String> documented = Pattern.compile("craton_[a-z0-9_]+")
                .matcher(page)
                .results()
                .map(found -> found.group().replaceAll("_total$", ""))
                .filter(name -> !name.startsWith(HISTOGRAM))
                // This node has no devices.
                .filter(name -> !name.startsWith("craton_device_"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).containsExactlyElementsOf(ofMetrics());
    }
}
