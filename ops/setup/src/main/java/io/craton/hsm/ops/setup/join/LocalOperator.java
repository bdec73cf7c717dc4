package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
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

/** The administration API of this machine's node, used as one of the operators that {@code setup} creates. */
public final class LocalOperator implements RunningCluster {
    private final Installation installation;
    private final String operator;

    public LocalOperator(Installation installation, String operator) {
        this.installation = installation;
        this.operator = operator;
    }

    /** As the operator who may add nodes. */
    public static LocalOperator asClusterAdmin(Installation installation) {
        return new LocalOperator(installation, "cluster-admin");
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

    /** @throws SetupException also if the change now waits for approval; its cause is the {@link CliException} */
    public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... pathValues) {
        try {
            return client().call(endpoint, request, pathValues);
        } catch (CliException e) {
            throw new SetupException(
                    endpoint.operation().id()
                            + (e.approval().isPresent() ? " needs approval: " : " failed: ")
                            + e.getMessage(),
                    e);
        }
    }

    public <R extends Record> R read(Endpoint<Empty, R> endpoint) {
        return call(endpoint, new Empty());
    }

    @Override
    public Members members() {
        ClusterView cluster = read(ClusterApi.SHOW);
        List<ClusterView.Group> groups = cluster.groups();
        if (groups.isEmpty()
                || groups.stream().anyMatch(group -> group.members().isEmpty())) {
            throw new SetupException("the cluster has no leader; see \"craton-admin status\"");
        }
        List<String> names = groups.stream()
                .flatMap(group -> group.members().stream())
                .map(member -> member.name())
                .distinct()
                .toList();
        List<String> changing = names.stream()
                .filter(name -> !groups.stream().allMatch(group -> hasVote(group, name)))
                .toList();
        return new Members(names, changing, cluster.level());
    }

    private static boolean hasVote(ClusterView.Group group, String name) {
        return group.member(name).filter(it -> it.voter() && !it.leaves()).isPresent();
    }

    @Override
    public boolean isReplacingKey() {
        return read(ClusterKeyApi.SHOW).keys().size() > 1;
    }

    @Override
    public Approval approval(Node node) {
        boolean required = read(ApprovalRuleApi.LIST).rules().stream()
                .anyMatch(rule -> rule.effect().equals(Effect.CLUSTER.label()) && rule.needed() > 0);
        if (!required) {
            return new Approval.Granted();
        }
        Map<?, ?> fields = ApiJson.MAPPER.convertValue(addition(node), Map.class);
        return read(ApprovalApi.LIST).approvals().stream()
                .filter(it -> it.operation().equals(AdminOperation.NODE_ADD.id())
                        && it.fields().equals(fields))
                .max(Comparator.comparing(ApprovalEntry::askedAt))
                .map(LocalOperator::outcome)
                .orElseGet(() -> requestApproval(node));
    }

    private static Approval outcome(ApprovalEntry request) {
        return switch (request.state()) {
            case APPROVED, STARTED, EXECUTED, ACTIVE, USED -> new Approval.Granted();
            case PENDING -> new Approval.Pending(request.approval());
            case OUTDATED, DENIED, EXPIRED -> new Approval.Denied(request.approval());
        };
    }

    private Approval requestApproval(Node node) {
        try {
            client().call(NodeApi.ADD, addition(node));
            return new Approval.Granted();
        } catch (CliException e) {
            return new Approval.Pending(e.approval()
                    .orElseThrow(() -> new SetupException("cannot ask for approval: " + e.getMessage(), e)));
        }
    }

    @Override
    public void add(Node node) {
        call(NodeApi.ADD, addition(node));
    }

    private static NodeApi.AddRequest addition(Node node) {
        return new NodeApi.AddRequest(
                node.name(), node.host(), node.ports().raft(), node.ports().actor());
    }
}
