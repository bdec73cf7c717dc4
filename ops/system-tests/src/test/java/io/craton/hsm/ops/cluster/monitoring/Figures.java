package io.craton.hsm.ops.cluster.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.awaitility.Awaitility;

/** Reads the same cluster through the API, command line, console, JMX and metrics. */
final class Figures implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final ApiClient api;
    private final Map<String, JMXConnector> connectors = new LinkedHashMap<>();

    private final AdminProgram admin;

    /** The cookies of the console session. */
    private final Path cookies;

    /**
     * @param connectors one per node; closed with this object
     * @param directory where programs store their files
     */
    Figures(TestCluster cluster, Map<String, JMXConnector> connectors, Path directory) {
        this.cluster = cluster;
        this.admin = AdminProgram.demo(cluster, directory);
        this.cookies = directory.resolve("cookies");
        this.api = ApiClient.demo(cluster.home(), "n1");
        this.connectors.putAll(connectors);
    }

    private MBeanServerConnection beans(String node) throws IOException {
        return Optional.ofNullable(connectors.get(node)).orElseThrow().getMBeanServerConnection();
    }

    private Object bean(String node, String properties, String attribute) throws Exception {
        return beans(node).getAttribute(new ObjectName("craton:" + properties), attribute);
    }

    /** The value of one line of a node's metrics, or 0 if the line is missing. */
    private double metric(String node, String line) {
        try (ApiClient scraper = ApiClient.anonymous(cluster.home(), node)) {
            return scraper.get("/metrics")
                    .body()
                    .lines()
                    .filter(each -> each.startsWith(line + " "))
                    .mapToDouble(each -> Double.parseDouble(each.substring(line.length() + 1)))
                    .findFirst()
                    .orElse(0);
        }
    }

    /**
     * Fetches a page of n1's console and strips number formatting. For the live event stream, returns the first event,
     * which ends with an empty line.
     */
    private String console(String path) {
        String url = TestCluster.consoleUrl(cluster.home(), "n1");
        String curl = "curl -sN --max-time 60 --cacert ca/ca.pem --cert operators/demo.pem --key operators/demo.key -b "
                + cookies + " -c " + cookies + " ";
        String signIn = "token=$(" + curl + url
                + "/sign-in | sed -n 's/.*name=\"form-token\" value=\"\\([^\"]*\\)\".*/\\1/p' | head -n 1)"
                + " && " + curl + "-o /dev/null -H 'Origin: " + url + "' --data-urlencode \"form-token=$token\" " + url
                + "/sign-in/certificate";
        String page = path.equals("/events")
                ? "exec 3< <(" + curl + url + path + ") && sed -u '/^$/q' <&3 && kill $!"
                : curl + url + path;
        return cluster.run(
                        Map.of(),
                        DEADLINE,
                        "bash",
                        "-c",
                        "cd " + cluster.home() + " && touch " + cookies + " && { test -s " + cookies + " || { " + signIn
                                + "; }; } && " + page)
                .replace("\u2009", "");
    }

    /** The number of ECDSA signatures since the nodes started. */
    long signatures() throws Exception {
        long all = 0;
        for (String node : cluster.nodes()) {
            ObjectName use = new ObjectName("craton:type=Crypto,mechanism=ECDSA,operation=sign");
            all += beans(node).isRegistered(use) ? (Long) beans(node).getAttribute(use, "Operations") : 0;
        }
        return all;
    }

    void operationsAgree(long signatures) throws Exception {
        String use = "{mechanism=\"ECDSA\",operation=\"sign\"}";
        Awaitility.await().atMost(DEADLINE).untilAsserted(() -> {
            List<Long> beans = new ArrayList<>();
            List<Long> metrics = new ArrayList<>();
            for (String node : cluster.nodes()) {
                beans.add((Long) bean(node, "type=Crypto,mechanism=ECDSA,operation=sign", "Operations"));
                metrics.add((long) metric(node, "craton_crypto_operations_total" + use));
            }
            assertThat(beans.stream().mapToLong(Long::longValue).sum()).isEqualTo(signatures);
            assertThat(metrics).isEqualTo(beans);
        });
        // A node serves these figures from the other nodes' latest reports.
        Awaitility.await()
                .atMost(DEADLINE)
                .untilAsserted(() -> assertThat(api.get("/api/v1/mechanisms").at("/mechanisms"))
                        .filteredOn(each -> each.path("name").asText().equals("ECDSA"))
                        .singleElement()
                        .satisfies(each -> assertThat(each.at("/uses"))
                                .filteredOn(
                                        one -> one.path("operation").asText().equals("sign"))
                                .singleElement()
                                .satisfies(one ->
                                        assertThat(one.path("done").asLong()).isEqualTo(signatures))));
        // The console adds up the operations of a mechanism.
        Awaitility.await().atMost(DEADLINE).untilAsserted(() -> {
            long all = api.get("/api/v1/mechanisms")
                    .at("/mechanisms")
                    .valueStream()
                    .filter(each -> each.path("name").asText().equals("ECDSA"))
                    .flatMap(each -> each.path("uses").valueStream())
                    .mapToLong(each -> each.path("done").asLong())
                    .sum();
            assertThat(row(console("/mechanisms"), "ECDSA")).contains("Succeeded\">" + all + "</td>");
        });
    }

    /** The table row with this heading. */
    private static String row(String page, String heading) {
        String start = "row\">" + heading + "</th>";
        assertThat(page).contains(start);
        return page.substring(page.indexOf(start), page.indexOf("</tr>", page.indexOf(start)));
    }

    /** A group's leader may change while the figures are read. */
    void clusterAgrees() {
        Awaitility.await().atMost(DEADLINE).untilAsserted(this::clusterAgreesNow);
    }

    private void clusterAgreesNow() throws Exception {
        JsonNode before = api.get("/api/v1/cluster").at("");
        JsonNode status = admin.json("cluster status");
        String live = console("/events");
        String nodes = console("/nodes");
        for (JsonNode group : before.path("groups")) {
            String name = group.path("name").asText();
            String leader = group.path("leader").asText();
            assertThat(row(nodes, name))
                    .containsPattern("data-label=\"Leader\">\\s*" + leader + "\\b")
                    .containsPattern("(?s)Others.*?</td>\\s*<td[^>]*>"
                            + group.path("term").asText() + "<");
            assertThat(status.path("groups"))
                    .filteredOn(each -> each.path("name").asText().equals(name))
                    .singleElement()
                    .satisfies(each -> {
                        assertThat(each.path("leader")).isEqualTo(group.path("leader"));
                        assertThat(each.path("term")).isEqualTo(group.path("term"));
                    });
            for (String node : cluster.nodes()) {
                String bean = "type=Group,name=" + name;
                String labels = "{group=\"" + name + "\"}";
                assertThat(bean(node, bean, "LeaderId")).isEqualTo(leader);
                assertThat(bean(node, bean, "Leads")).isEqualTo(node.equals(leader));
                assertThat(bean(node, bean, "Term"))
                        .isEqualTo(group.path("term").asLong());
                assertThat(metric(node, "craton_group_term" + labels))
                        .isEqualTo(group.path("term").asDouble());
                assertThat(metric(node, "craton_group_leads" + labels)).isEqualTo(node.equals(leader) ? 1 : 0);
            }
        }
        commitIndexesLieBetween(before);
        assertThat(live).contains("One more node may fail.");
        assertThat(status.at("/failureTolerance")).isEqualTo(before.at("/failureTolerance"));
        for (String node : cluster.nodes()) {
            assertThat(bean(node, "type=Cluster", "FailureTolerance")).isEqualTo(1);
            assertThat(metric(node, "craton_cluster_failure_tolerance")).isEqualTo(1);
            assertThat(bean(node, "type=Peer,id=n3", "Reachable")).isEqualTo(true);
            assertThat(metric(node, "craton_peer_reachable{id=\"n3\"}")).isEqualTo(1);
        }
    }

    /** The log grows constantly, so a value read between two API responses must lie between their values. */
    private void commitIndexesLieBetween(JsonNode before) throws Exception {
        Map<String, Long> beans = new LinkedHashMap<>();
        Map<String, Long> metrics = new LinkedHashMap<>();
        for (JsonNode group : before.path("groups")) {
            String name = group.path("name").asText();
            long least = group.path("committedIndex").asLong();
            Awaitility.await().atMost(DEADLINE).untilAsserted(() -> {
                beans.put(name, (Long) bean("n2", "type=Group,name=" + name, "CommitIndex"));
                metrics.put(name, (long) metric("n2", "craton_group_commit_index{group=\"" + name + "\"}"));
                assertThat(List.of(beans.get(name), metrics.get(name))).allMatch(index -> index >= least);
            });
        }
        JsonNode after = api.get("/api/v1/cluster").at("/groups");
        for (JsonNode group : after) {
            long most = group.path("committedIndex").asLong();
            assertThat(beans.get(group.path("name").asText())).isLessThanOrEqualTo(most);
            assertThat(metrics.get(group.path("name").asText())).isLessThanOrEqualTo(most);
        }
    }

    /** @param sessions the number of open sessions on the token, which no other test uses */
    void slotsAgree(int sessions) {
        String slot = String.valueOf(cluster.slot());
        String labels = "{id=\"" + slot + "\"}";
        Awaitility.await().atMost(DEADLINE).untilAsserted(() -> {
            JsonNode token = api.get("/api/v1/tokens/slot:" + slot).at("/token");
            assertThat(token.path("sessions").asInt()).isEqualTo(sessions);
            assertThat(token.path("objects").asInt()).isPositive();
            // The list omits the slots of tokens that other tests have deleted.
            JsonNode told = admin.json("token list")
                    .path("slots")
                    .valueStream()
                    .filter(it -> it.path("slot").asInt() == cluster.slot())
                    .findAny()
                    .orElseThrow()
                    .path("token");
            assertThat(told.path("sessions")).isEqualTo(token.path("sessions"));
            assertThat(told.path("objects")).isEqualTo(token.path("objects"));
            assertThat(console("/slots/" + slot))
                    .contains(
                            ">" + sessions + " open</a>",
                            "Contents</dt><dd>" + token.path("contents").asText() + "<");
            for (String node : cluster.nodes()) {
                assertThat(bean(node, "type=Slot,id=" + slot, "Sessions")).isEqualTo(sessions);
                assertThat(bean(node, "type=Slot,id=" + slot, "Objects"))
                        .isEqualTo(token.path("objects").asInt());
                assertThat(metric(node, "craton_slot_sessions" + labels)).isEqualTo(sessions);
                assertThat(metric(node, "craton_slot_objects" + labels))
                        .isEqualTo(token.path("objects").asInt());
            }
        });
    }

    @Override
    public void close() throws IOException {
        api.close();
        for (JMXConnector connector : connectors.values()) {
            connector.close();
        }
    }
}
