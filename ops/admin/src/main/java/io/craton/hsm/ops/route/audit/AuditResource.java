package io.craton.hsm.ops.route.audit;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.query.NodeLogs;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ExportConfirmation;
import io.craton.hsm.ops.api.audit.AuditApi.LogFiles;
import io.craton.hsm.ops.api.audit.AuditApi.LogPart;
import io.craton.hsm.ops.api.audit.AuditApi.LogStatus;
import io.craton.hsm.ops.api.audit.AuditApi.PartRequest;
import io.craton.hsm.ops.api.audit.AuditApi.Renewed;
import io.craton.hsm.ops.api.audit.AuditApi.TreeStatus;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The audit tree that the cluster shares, and this node's audit log. */
public final class AuditResource {

    private final NodeAccess access;

    public AuditResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(AuditApi.STATUS, _ -> tree()),
                Route.of(AuditApi.RENEW, call -> renew(call.parameter("node")))
                        .describedAs(call -> "Restart the audit log of node " + Wording.quote(call.parameter("node"))
                                + ", or drop it if the node was removed"),
                Route.of(AuditApi.LIST_FILES, call -> files(call.request().node())),
                Route.of(AuditApi.CONFIRM_EXPORT, call -> exported(call.request()))
                        .describedAs(call -> "Confirm that the audit log of node "
                                + Wording.quote(access.local().name()) + " was exported up to record "
                                + call.request().record() + ": these records may then be deleted"),
                Route.of(AuditApi.READ_FILE, call -> part(call.parameter("file"), call.request())));
    }

    private TreeStatus tree() {
        try {
            return view(access.local().audit().tree().orElseThrow(Refusals::starting));
        } catch (AgreedState.UnavailableException e) {
            throw unavailable(e);
        }
    }

    private static TreeStatus view(AuditTree tree) {
        Checkpoint.Signed latest = tree.checkpoint().signatures().size()
                        > tree.signed().signatures().size() / 2
                ? tree.checkpoint()
                : tree.signed();
        return new TreeStatus(
                tree.size(),
                latest.text(),
                tree.logs().entrySet().stream()
                        .map(it -> view(it.getKey(), it.getValue(), latest))
                        .toList());
    }

    private static LogStatus view(String node, AuditTree.NodeLog log, Checkpoint.Signed latest) {
        return new LogStatus(
                node,
                Math.max(0, log.last()),
                log.time(),
                log.key().text(),
                !latest.signers(List.of(log.key())).isEmpty(),
                log.broken().isEmpty() ? null : log.broken());
    }

    private Renewed renew(String node) {
        try {
            return new Renewed(access.local().audit().renew(node));
        } catch (AgreedState.UnavailableException e) {
            throw unavailable(e);
        }
    }

    private static Refusal unavailable(AgreedState.UnavailableException e) {
        return new Refusal(ProblemKind.UNAVAILABLE, "The audit tree is unavailable: " + e.getMessage() + ".");
    }

    static Refusal unreadable(IOException e) {
        return new Refusal(ProblemKind.UNAVAILABLE, "The audit log cannot be read: " + e.getMessage() + ".");
    }

    private LogFiles files(@Nullable String node) {
        ClusterLogs logs = access.local().audit().cluster();
        String name = node == null ? logs.self() : node;
        var found = ask(name, new LogQuestion.Files());
        return new LogFiles(name, found.files(), logs.nodes(), found.keyUses());
    }

    private <A> A ask(String node, LogQuestion<A> question) {
        ClusterLogs logs = access.local().audit().cluster();
        if (!node.equals(logs.self()) && !logs.nodes().contains(node)) {
            throw Parameters.noSuch("node");
        }
        return switch (NodeLogs.await(logs.ask(node, question))) {
            case NodeLogs.Reply.Answered<A>(A answer) -> answer;
            case NodeLogs.Reply.Failed<A>(String reason) ->
                throw new Refusal(ProblemKind.UNAVAILABLE, "Node " + node + " " + reason + ".");
        };
    }

    private Empty exported(ExportConfirmation request) {
        if (request.record() < 1 || !request.hash().matches("[0-9a-f]{64}")) {
            throw Refusal.malformed("Specify a record number and the record's hash (64 hexadecimal digits).");
        }
        try {
            if (!access.local().audit().exports().confirm(request.record(), Octets.ofHex(request.hash()))) {
                throw Refusal.conflict("This node has no record with that number and hash.");
            }
            return new Empty();
        } catch (IOException e) {
            throw unreadable(e);
        } catch (AuditLogException e) {
            throw Refusal.conflict(e.getMessage() + ".");
        }
    }

    private LogPart part(String file, PartRequest request) {
        long offset = request.offset() == null ? 0 : request.offset();
        if (offset < 0) {
            throw Refusal.malformed("The offset must not be negative.");
        }
        String node = request.node();
        if (node != null && !node.equals(access.local().audit().cluster().self())) {
            String content = ask(node, new LogQuestion.Part(file, offset)).content();
            if (content == null) {
                throw Parameters.noSuch("file");
            }
            return new LogPart(content);
        }
        try {
            return access.local()
                    .audit()
                    .files()
                    .read(file, offset, AuditFiles.MAX_BYTES)
                    .map(bytes -> new LogPart(Base64.getEncoder().encodeToString(bytes)))
                    .orElseThrow(() -> Parameters.noSuch("file"));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }
}
