package io.craton.hsm.ops.route.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.query.NodeLogs;
import io.craton.hsm.ops.api.Done;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The audit tree that the cluster shares, and this node's audit log. */
public final class AuditResource {
    /**
     * @param size the number of anchors
     * @param checkpoint the latest signed checkpoint, in the format of c2sp.org/tlog-checkpoint
     */
    record Tree(long size, String checkpoint, List<Log> logs) {}

    /**
     * @param anchored the sequence number of the node's last anchored record
     * @param time when it was anchored, ISO 8601
     * @param key the node's public key
     * @param cosigned whether the node has signed the checkpoint
     * @param broken why the cluster no longer accepts anchors from the node
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Log(
            String node,
            long anchored,
            String time,
            String key,
            boolean cosigned,
            @Nullable String broken) {}

    record Renewed(boolean changed) {}

    /** @param node by default this node */
    record FilesRequest(@Nullable String node) implements OnRecord {}

    /**
     * @param nodes the members of the cluster
     * @param keyUses whether the node records uses of keys
     */
    record Files(String node, List<AuditFiles.Entry> files, List<String> nodes, boolean keyUses) {}

    /**
     * @param record the sequence number of the last exported record
     * @param hash the hash of that record, in hexadecimal
     */
    record Exported(long record, String hash) implements OnRecord {}

    record PartRequest(@Nullable String node, @Nullable Long offset) implements OnRecord {}

    /** @param content Base64 */
    record Part(String content) {}

    private final NodeAccess access;

    public AuditResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.AUDIT_STATUS, Nothing.class, Tree.class, _ -> tree()),
                new Route<>(
                                AdminOperation.AUDIT_RENEW,
                                Nothing.class,
                                Renewed.class,
                                call -> renew(call.parameter("node")))
                        .describedAs(call -> "Restart the audit log of node " + Wording.quote(call.parameter("node"))
                                + ", or drop it if the node was removed"),
                new Route<>(
                        AdminOperation.AUDIT_LIST_FILES,
                        FilesRequest.class,
                        Files.class,
                        call -> files(call.request().node())),
                new Route<>(
                                AdminOperation.AUDIT_CONFIRM_EXPORT,
                                Exported.class,
                                Done.class,
                                call -> exported(call.request()))
                        .describedAs(call -> "Confirm that the audit log of node "
                                + Wording.quote(access.self().node()) + " was exported up to record "
                                + call.request().record() + ": these records may then be deleted"),
                new Route<>(
                        AdminOperation.AUDIT_READ_FILE,
                        PartRequest.class,
                        Part.class,
                        call -> part(call.parameter("file"), call.request())));
    }

    private Tree tree() {
        try {
            return view(ServingNode.require(access.audit().tree()));
        } catch (AgreedState.UnavailableException e) {
            throw unavailable(e);
        }
    }

    private static Tree view(AuditTree tree) {
        Checkpoint.Signed latest = tree.checkpoint().signatures().size()
                        > tree.signed().signatures().size() / 2
                ? tree.checkpoint()
                : tree.signed();
        return new Tree(
                tree.size(),
                latest.text(),
                tree.logs().entrySet().stream()
                        .map(it -> view(it.getKey(), it.getValue(), latest))
                        .toList());
    }

    private static Log view(String node, AuditTree.NodeLog log, Checkpoint.Signed latest) {
        return new Log(
                node,
                Math.max(0, log.last()),
                log.time().toString(),
                log.key().text(),
                !latest.signers(List.of(log.key())).isEmpty(),
                log.broken().isEmpty() ? null : log.broken());
    }

    private Renewed renew(String node) {
        try {
            return new Renewed(access.audit().renew(node));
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

    private Files files(@Nullable String node) {
        ClusterLogs logs = access.audit().cluster();
        String name = node == null ? logs.self() : node;
        var found = ask(name, new LogQuestion.Files());
        return new Files(name, found.files(), logs.nodes(), found.keyUses());
    }

    private <A> A ask(String node, LogQuestion<A> question) {
        ClusterLogs logs = access.audit().cluster();
        if (!node.equals(logs.self()) && !logs.nodes().contains(node)) {
            throw Parameters.noSuch("node");
        }
        return switch (NodeLogs.await(logs.ask(node, question))) {
            case NodeLogs.Reply.Answered<A>(A answer) -> answer;
            case NodeLogs.Reply.Failed<A>(String reason) ->
                throw new Refusal(ProblemKind.UNAVAILABLE, "Node " + node + " " + reason + ".");
        };
    }

    private Done exported(Exported request) {
        if (request.record() < 1 || !request.hash().matches("[0-9a-f]{64}")) {
            throw Refusal.malformed("Specify a record number and the record's hash (64 hexadecimal digits).");
        }
        try {
            if (!access.audit().exports().confirm(request.record(), Octets.ofHex(request.hash()))) {
                throw Refusal.conflict("This node has no record with that number and hash.");
            }
            return Done.DONE;
        } catch (IOException e) {
            throw unreadable(e);
        } catch (AuditLogException e) {
            throw Refusal.conflict(e.getMessage() + ".");
        }
    }

    private Part part(String file, PartRequest request) {
        long offset = request.offset() == null ? 0 : request.offset();
        if (offset < 0) {
            throw Refusal.malformed("The offset must not be negative.");
        }
        String node = request.node();
        if (node != null && !node.equals(access.audit().cluster().self())) {
            String content = ask(node, new LogQuestion.Part(file, offset)).content();
            if (content == null) {
                throw Parameters.noSuch("file");
            }
            return new Part(content);
        }
        try {
            return access.audit()
                    .files()
                    .read(file, offset, AuditFiles.MAX_BYTES)
                    .map(bytes -> new Part(Base64.getEncoder().encodeToString(bytes)))
                    .orElseThrow(() -> Parameters.noSuch("file"));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }
}
