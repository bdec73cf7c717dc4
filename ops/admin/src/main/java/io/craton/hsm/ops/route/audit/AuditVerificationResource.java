package io.craton.hsm.ops.route.audit;

import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.log.BackgroundVerification;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.query.NodeLogs;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.NodeVerification;
import io.craton.hsm.ops.api.audit.AuditApi.VerificationRequest;
import io.craton.hsm.ops.api.audit.AuditApi.VerificationState;
import io.craton.hsm.ops.api.audit.AuditApi.Verifications;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.stream.Collectors;

/** Lets each node verify its own audit log in the background. This finds changed files, but not a node that lies. */
public final class AuditVerificationResource {

    private final NodeAccess access;

    public AuditVerificationResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(AuditApi.VERIFY, call -> ask(new LogQuestion.Verify(true, keys(call.request())))),
                Route.of(AuditApi.VERIFICATION_SHOW, _ -> ask(new LogQuestion.Verify(false, List.of()))));
    }

    private static List<String> keys(VerificationRequest request) {
        List<String> keys = request.keys()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .distinct()
                .toList();
        if (keys.isEmpty() || keys.stream().anyMatch(key -> NoteKey.parse(key).isEmpty())) {
            throw Refusal.malformed("Specify one public key on each line, as 'craton-admin audit keys' prints them.");
        }
        return keys;
    }

    private Verifications ask(LogQuestion.Verify question) {
        ClusterLogs logs = access.local().audit().cluster();
        List<NodeVerification> nodes = logs.askEach(logs.nodes(), _ -> question).entrySet().stream()
                .map(it -> view(it.getKey(), it.getValue()))
                .toList();
        String gaps = nodes.stream()
                .filter(it -> it.state() == VerificationState.UNKNOWN)
                .map(NodeVerification::words)
                .collect(Collectors.joining(" "));
        return new Verifications(nodes, gaps.isEmpty(), gaps);
    }

    private static NodeVerification view(String node, NodeLogs.Reply<BackgroundVerification.Status> reply) {
        return switch (reply) {
            case NodeLogs.Reply.Answered(var status) ->
                new NodeVerification(
                        node,
                        VerificationState.valueOf(status.state().name()),
                        status.started(),
                        status.words(),
                        status.findings());
            case NodeLogs.Reply.Failed(String reason) ->
                new NodeVerification(
                        node, VerificationState.UNKNOWN, null, "Node " + node + " " + reason + ".", List.of());
        };
    }
}
