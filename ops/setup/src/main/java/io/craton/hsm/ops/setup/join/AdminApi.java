package io.craton.hsm.ops.setup.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.cli.client.OperatorClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The administration API of this machine's node, used as one of the operators that {@code setup} creates. */
public final class AdminApi implements ClusterApi {
    private final Installation installation;
    private final String operator;

    public AdminApi(Installation installation, String operator) {
        this.installation = installation;
        this.operator = operator;
    }

    /** As the operator who may add nodes. */
    public static AdminApi asClusterAdmin(Installation installation) {
        return new AdminApi(installation, "cluster-admin");
    }

    /** Reads the files again, because they may have been renewed. */
    public OperatorClient client() {
        Path certificate = installation.directory(Purpose.OPERATORS).resolve(operator + ".pem");
        Path key = certificate.resolveSibling(operator + ".key");
        if (!Files.exists(certificate)
                || !Files.exists(key)
                || PemFiles.certificates(certificate)
                        .getFirst()
                        .getNotAfter()
                        .toInstant()
                        .isBefore(Instant.now())) {
            throw new SetupException("the certificate " + certificate
                    + " or its key is missing or has expired; run \"craton-hsm operator-certificate " + operator
                    + "\"");
        }
        String endpoint = installation
                .conf()
                .flatMap(NodeConf::adminUrl)
                .orElseThrow(() -> new SetupException("the node on this machine has no administration API"));
        return new OperatorClient(endpoint, NodeFile.NODE_CA.in(installation.configuration()), certificate, key);
    }

    /** The response; empty if the change now waits for approval. */
    public Optional<JsonNode> call(AdminOperation operation, Map<String, ?> fields, Object... pathValues) {
        try {
            return client().call(operation, fields, pathValues);
        } catch (CliException e) {
            throw new SetupException(operation.id() + " failed: " + e.getMessage(), e);
        }
    }

    public JsonNode read(AdminOperation operation, Object... pathValues) {
        return call(operation, Map.of(), pathValues).orElseThrow();
    }

    @Override
    public Members members() {
        JsonNode cluster = read(AdminOperation.CLUSTER_SHOW);
        List<JsonNode> groups = cluster.path("groups").valueStream().toList();
        if (groups.isEmpty()
                || groups.stream().anyMatch(group -> group.path("members").isEmpty())) {
            throw new SetupException("the cluster has no leader; see \"craton-admin status\"");
        }
        List<String> names = groups.stream()
                .flatMap(group -> group.path("members").valueStream())
                .map(member -> member.path("name").asText())
                .distinct()
                .toList();
        List<String> changing = names.stream()
                .filter(name -> !groups.stream().allMatch(group -> hasVote(group, name)))
                .toList();
        return new Members(names, changing, cluster.path("level").asInt());
    }

    private static boolean hasVote(JsonNode group, String name) {
        return group.path("members")
                .valueStream()
                .anyMatch(member -> member.path("name").asText().equals(name)
                        && !member.path("role").asText().equals("learner")
                        && !member.path("leaves").asBoolean());
    }

    @Override
    public boolean isReplacingKey() {
        return read(AdminOperation.CLUSTER_KEY_SHOW).path("keys").size() > 1;
    }

    @Override
    public Approval approval(Node node) {
        boolean required = read(AdminOperation.APPROVAL_RULE_LIST)
                .required("rules")
                .valueStream()
                .anyMatch(rule -> rule.path("effect").asText().equals(Effect.CLUSTER.label())
                        && rule.path("needed").asInt() > 0);
        if (!required) {
            return new Approval.Granted();
        }
        JsonNode request = latestRequest(node).orElseGet(() -> {
            var _ = requestAdd(node);
            return latestRequest(node).orElseThrow(() -> new SetupException("the approval request is not listed yet"));
        });
        String id = request.path("approval").asText();
        return switch (request.path("state").asText()) {
            case "approved", "started", "executed" -> new Approval.Granted();
            case "pending" -> new Approval.Pending(id);
            default -> new Approval.Denied(id);
        };
    }

    private Optional<JsonNode> latestRequest(Node node) {
        String fields = JsonNodeFactory.instance
                .objectNode()
                .put("name", node.name())
                .put("host", node.host())
                .put("raftPort", node.ports().raft())
                .put("actorPort", node.ports().actor())
                .toString();
        return read(AdminOperation.APPROVAL_LIST)
                .path("approvals")
                .valueStream()
                .filter(entry -> entry.path("operation").asText().equals(AdminOperation.NODE_ADD.id()))
                .filter(entry -> entry.path("request").asText().endsWith(" " + fields))
                .max(Comparator.comparing(entry -> entry.path("askedAt").asText()));
    }

    @Override
    public void add(Node node) {
        if (requestAdd(node).isEmpty()) {
            throw new SetupException("adding " + node.name() + " needs another approval");
        }
    }

    private Optional<JsonNode> requestAdd(Node node) {
        return call(
                AdminOperation.NODE_ADD,
                Map.of(
                        "name", node.name(),
                        "host", node.host(),
                        "raftPort", node.ports().raft(),
                        "actorPort", node.ports().actor()));
    }
}
