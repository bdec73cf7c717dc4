package io.craton.hsm.ops.route.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.log.BackgroundVerification;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.query.NodeLogs;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Digested;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.api.Verdict;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lets each node verify its own audit log in the background. This finds changed files, but not a node that lies. */
public final class AuditVerificationResource {
    /** @param keys the nodes' public keys, one on each line */
    record VerificationRequest(@Digested String keys) implements OnRecord {}

    /** @param state {@code not-started}, {@code running}, {@code passed}, {@code failed}, {@code incomplete} or {@code unknown} */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record NodeVerification(
            String node, String state, @Nullable String started, String words, List<String> findings) {}

    /** @param ok whether all nodes have answered; otherwise {@code words} says why not */
    record Verifications(List<NodeVerification> nodes, boolean ok, String words) implements Verdict {
        @Override
        public String failure() {
            return ok ? "" : words;
        }
    }

    private static final String UNKNOWN = "unknown";

    private final NodeAccess access;

    public AuditVerificationResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.AUDIT_VERIFY,
                        VerificationRequest.class,
                        Verifications.class,
                        call -> ask(new LogQuestion.Verify(true, keys(call.request())))),
                new Route<>(
                        AdminOperation.AUDIT_VERIFICATION_SHOW,
                        Nothing.class,
                        Verifications.class,
                        _ -> ask(new LogQuestion.Verify(false, List.of()))));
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
        ClusterLogs logs = access.audit().cluster();
        List<NodeVerification> nodes = logs.askEach(logs.nodes(), _ -> question).entrySet().stream()
                .map(it -> view(it.getKey(), it.getValue()))
                .toList();
        String gaps = nodes.stream()
                .filter(it -> it.state().equals(UNKNOWN))
                .map(NodeVerification::words)
                .collect(Collectors.joining(" "));
        return new Verifications(nodes, gaps.isEmpty(), gaps);
    }

    private static NodeVerification view(String node, NodeLogs.Reply<BackgroundVerification.Status> reply) {
        return switch (reply) {
            case NodeLogs.Reply.Answered(var status) ->
                new NodeVerification(
                        node,
                        KeyWording.word(status.state()),
                        status.started() == null ? null : status.started().toString(),
                        status.words(),
                        status.findings());
            case NodeLogs.Reply.Failed(String reason) ->
                new NodeVerification(node, UNKNOWN, null, "Node " + node + " " + reason + ".", List.of());
        };
    }
}
