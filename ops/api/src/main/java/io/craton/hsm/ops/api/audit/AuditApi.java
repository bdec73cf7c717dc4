package io.craton.hsm.ops.api.audit;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.formats.query.LogCoverage;
import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the audit logs. */
public final class AuditApi {
    public static final Endpoint<SearchRequest, Records> SEARCH =
            new Endpoint<>(AdminOperation.AUDIT_SEARCH, SearchRequest.class, Records.class);
    public static final Endpoint<SearchRequest, ClusterRecords> SEARCH_CLUSTER =
            new Endpoint<>(AdminOperation.AUDIT_SEARCH_CLUSTER, SearchRequest.class, ClusterRecords.class);
    public static final Endpoint<KeyUsageRequest, KeyUsageDocument> KEY_USAGE =
            new Endpoint<>(AdminOperation.AUDIT_KEY_USAGE, KeyUsageRequest.class, KeyUsageDocument.class);
    public static final Endpoint<Empty, TreeStatus> STATUS =
            new Endpoint<>(AdminOperation.AUDIT_STATUS, Empty.class, TreeStatus.class);
    public static final Endpoint<Empty, Renewed> RENEW =
            new Endpoint<>(AdminOperation.AUDIT_RENEW, Empty.class, Renewed.class);
    public static final Endpoint<FilesRequest, LogFiles> LIST_FILES =
            new Endpoint<>(AdminOperation.AUDIT_LIST_FILES, FilesRequest.class, LogFiles.class);
    public static final Endpoint<ExportConfirmation, Empty> CONFIRM_EXPORT =
            new Endpoint<>(AdminOperation.AUDIT_CONFIRM_EXPORT, ExportConfirmation.class, Empty.class);
    public static final Endpoint<PartRequest, LogPart> READ_FILE =
            new Endpoint<>(AdminOperation.AUDIT_READ_FILE, PartRequest.class, LogPart.class);
    public static final Endpoint<VerificationRequest, Verifications> VERIFY =
            new Endpoint<>(AdminOperation.AUDIT_VERIFY, VerificationRequest.class, Verifications.class);
    public static final Endpoint<Empty, Verifications> VERIFICATION_SHOW =
            new Endpoint<>(AdminOperation.AUDIT_VERIFICATION_SHOW, Empty.class, Verifications.class);
    public static final Endpoint<FollowRequest, NewRecords> FOLLOW =
            new Endpoint<>(AdminOperation.AUDIT_FOLLOW, FollowRequest.class, NewRecords.class);

    /**
     * A record must match every filter that is given.
     *
     * @param since ISO 8601
     * @param until ISO 8601
     * @param node the only node to ask; not for {@code audit.search}
     * @param changes leaves out uses of keys, reads, sign-ins and session objects
     */
    public record SearchRequest(
            @Nullable String since,
            @Nullable String until,
            @Nullable String node,
            @Nullable String actor,
            @Nullable String application,
            @Nullable String operator,
            @Nullable String operation,
            @Nullable String result,
            @Nullable Integer slot,
            @Nullable String token,
            @Nullable String key,
            @Nullable String object,
            @Nullable Boolean changes,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /** @param next the cursor of the next page; absent on the last */
    public record Records(
            String node,
            List<RecordEntry> records,
            @Nullable String next) {}

    /**
     * @param records may be fewer than the limit, even none, although there is a next page
     * @param next the cursor of the next page; absent on the last
     */
    public record ClusterRecords(
            List<RecordEntry> records,
            List<LogCoverage> nodes,
            @Nullable String next) {}

    /**
     * @param since ISO 8601; by default 30 days before the end
     * @param until ISO 8601; by default now
     * @param cursor continues a report on the node that began it; the other fields are then ignored
     */
    public record KeyUsageRequest(
            @Nullable String label,
            @Nullable String token,
            @Nullable Integer slot,
            @Nullable String handle,
            @Nullable String since,
            @Nullable String until,
            @Nullable String cursor)
            implements AuditedRequest {}

    /**
     * @param size the number of anchors
     * @param checkpoint the latest signed checkpoint, in the format of c2sp.org/tlog-checkpoint
     */
    public record TreeStatus(long size, String checkpoint, List<LogStatus> logs) {}

    /**
     * @param anchored the sequence number of the node's last anchored record
     * @param time when it was anchored
     * @param key the node's public key
     * @param cosigned whether the node has signed the checkpoint
     * @param broken why the cluster no longer accepts anchors from the node
     */
    public record LogStatus(
            String node,
            long anchored,
            Instant time,
            String key,
            boolean cosigned,
            @Nullable String broken) {}

    public record Renewed(boolean changed) {}

    /** @param node by default this node */
    public record FilesRequest(@Nullable String node) implements AuditedRequest {}

    /**
     * @param nodes the members of the cluster
     * @param keyUses whether the node records uses of keys
     */
    public record LogFiles(String node, List<AuditFiles.Entry> files, List<String> nodes, boolean keyUses) {}

    /**
     * @param record the sequence number of the last exported record
     * @param hash the hash of that record, in hexadecimal
     */
    public record ExportConfirmation(long record, String hash) implements AuditedRequest {}

    public record PartRequest(
            @Nullable String node, @Nullable Long offset) implements AuditedRequest {}

    /** @param content Base64 */
    public record LogPart(String content) {}

    /** @param keys the nodes' public keys, one on each line */
    public record VerificationRequest(@ShownAsDigest String keys) implements AuditedRequest {}

    /** How far a node has got with verifying its log. */
    public record NodeVerification(
            String node, VerificationState state, @Nullable Instant started, String words, List<String> findings) {}

    /** @param ok whether all nodes have answered; otherwise {@code words} says why not */
    public record Verifications(List<NodeVerification> nodes, boolean ok, String words)
            implements FailureReport, HasMessage {
        @Override
        public String failure() {
            return ok ? "" : words;
        }
    }

    public enum VerificationState implements ApiEnum {
        NOT_STARTED,
        RUNNING,
        PASSED,
        FAILED,
        /** The files could not be read, or have no signed checkpoint. */
        INCOMPLETE,
        /** The node does not answer. */
        UNKNOWN
    }

    /**
     * The filters mean the same as in a search.
     *
     * @param after from the last response; without it, only records from now on are returned
     */
    public record FollowRequest(
            @Nullable Long after,
            @Nullable String application,
            @Nullable String operator,
            @Nullable String operation,
            @Nullable String result,
            @Nullable String token,
            @Nullable String key)
            implements AuditedRequest {}

    /**
     * If there is no record, the response waits for up to ten seconds. Ask again at once.
     *
     * @param records oldest first
     * @param after for the next request to this node
     */
    public record NewRecords(String node, List<RecordEntry> records, long after) {}

    private AuditApi() {}
}
