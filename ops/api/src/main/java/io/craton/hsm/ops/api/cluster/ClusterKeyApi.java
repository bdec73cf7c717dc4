package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the cluster key: replacing it, protecting its files, and unsealing nodes. Responses contain only key IDs. */
public final class ClusterKeyApi {
    public static final Endpoint<Empty, KeyRing> SHOW =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_SHOW, Empty.class, KeyRing.class);
    public static final Endpoint<Empty, KeyRing> BEGIN =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_BEGIN, Empty.class, KeyRing.class);
    public static final Endpoint<Empty, KeyRing> ACTIVATE =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_ACTIVATE, Empty.class, KeyRing.class);
    public static final Endpoint<FinishRequest, KeyRing> FINISH =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_FINISH, FinishRequest.class, KeyRing.class);
    public static final Endpoint<Empty, Protection> PROTECTION_SHOW =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_PROTECTION_SHOW, Empty.class, Protection.class);
    public static final Endpoint<ProtectRequest, Protection> PROTECT =
            new Endpoint<>(AdminOperation.CLUSTER_KEY_PROTECT, ProtectRequest.class, Protection.class);
    public static final Endpoint<Empty, Recipients> UNSEAL_RECIPIENTS =
            new Endpoint<>(AdminOperation.UNSEAL_RECIPIENTS, Empty.class, Recipients.class);
    public static final Endpoint<UnsealRequest, UnsealProgress> UNSEAL =
            new Endpoint<>(AdminOperation.UNSEAL, UnsealRequest.class, UnsealProgress.class);
    public static final Endpoint<CeremonyCheck, Empty> CEREMONY_CHECK =
            new Endpoint<>(AdminOperation.CEREMONY_CHECK, CeremonyCheck.class, Empty.class);
    public static final Endpoint<CeremonyReport, SignedTranscript> CEREMONY_SIGN =
            new Endpoint<>(AdminOperation.CEREMONY_SIGN, CeremonyReport.class, SignedTranscript.class);

    /**
     * @param active the key that seals new data
     * @param coming the key that is being distributed to the nodes, if any
     * @param keys oldest first
     * @param left the data still sealed with old keys, by node and group; empty until every node uses only the active
     *     key
     * @param waitingFor why the old keys cannot be deleted yet; absent if they can, or if there are none
     * @param backupsNeedOldKey whether deleting them needs {@code oldKeySaved}; absent if there are none
     * @param backup only after they were deleted: the name of a new backup, which needs only the active key
     */
    public record KeyRing(
            String active,
            @Nullable String coming,
            List<RingKey> keys,
            List<SealedWithOldKey> left,
            @Nullable String waitingFor,
            @Nullable Boolean backupsNeedOldKey,
            @Nullable String backup) {}

    /** @param oldKeySaved confirms that a copy of the old key is kept for the earlier backups, or that none is needed */
    public record FinishRequest(@Nullable Boolean oldKeySaved) implements AuditedRequest {}

    /**
     * @param storedBy the nodes that have the key in their key ring; absent for the first key, which all nodes have
     * @param usedBy the nodes that seal only with this key; absent for the first key
     */
    public record RingKey(
            String id,
            @Nullable List<String> storedBy,
            @Nullable List<String> usedBy) {}

    /**
     * @param records the number of events, snapshots and state parts sealed with an old key
     * @param snapshots the number of replica snapshots that may contain such records
     * @param logEntries the number of log entries up to the last one with such a record
     */
    public record SealedWithOldKey(String node, String group, long records, long snapshots, long logEntries) {}

    /**
     * A device also needs a passphrase or shares, for recovery.
     *
     * @param shareSet the public description of the shares, in hexadecimal
     * @param shares at least the threshold, separated by commas
     */
    public record ProtectRequest(
            String method,
            @Nullable Pin passphrase,
            @Nullable String shareSet,
            @Nullable Pin shares) {}

    /**
     * @param generation the number of switches so far
     * @param recovery with a device: {@code passphrase} or {@code shares}
     * @param shareSet the ID of the shares
     * @param complete whether every node has applied it
     */
    public record Protection(
            String method,
            long generation,
            @Nullable String recovery,
            @Nullable String shareSet,
            @Nullable Integer threshold,
            @Nullable Integer shares,
            boolean complete,
            List<NodeProtection> nodes)
            implements AuditedResponse {}

    /**
     * @param method the protection of its key file, as it last reported
     * @param current whether this is the protection that the cluster has agreed on
     * @param plainCopy whether its key file has the key in plain text
     */
    public record NodeProtection(
            String node,
            String method,
            boolean current,
            boolean plainCopy,
            boolean sealed,
            @Nullable String problem) {
        /** For the audit log. */
        @Override
        public String toString() {
            return node;
        }
    }

    /** @param secret the passphrase, or one share */
    public record UnsealRequest(Pin secret) {}

    /**
     * @param share the number of the share; absent for a passphrase, like the threshold
     * @param submitted the numbers of the shares that wait for others
     * @param unsealed the nodes that this submission has unsealed
     * @param sealed the reachable nodes that are still sealed
     * @param words all this in one or two sentences
     */
    public record UnsealProgress(
            @Nullable Integer share,
            @Nullable Integer threshold,
            List<Integer> submitted,
            List<String> unsealed,
            List<String> sealed,
            String words)
            implements HasMessage {}

    /** @param method shares, tpm or pkcs11 */
    public record CeremonyCheck(String method) implements AuditedRequest {}

    /** @param report a JSON object; its field {@code shareSet} must describe the shares that are in use */
    public record CeremonyReport(@ShownAsDigest String report) implements AuditedRequest {}

    /**
     * @param transcript JSON text
     * @param statement PEM: a signed statement with the digest of the transcript
     */
    public record SignedTranscript(String transcript, String statement) {}

    /**
     * The nodes that can receive a passphrase or a share.
     *
     * @param node the node that answers
     * @param revokedKeys the keys of removed nodes, which must never receive it
     */
    public record Recipients(String node, String key, List<Recipient> others, List<String> revokedKeys) {}

    /** @param key the SHA-256 digest of the node's SubjectPublicKeyInfo, in hexadecimal */
    public record Recipient(String node, String host, String key) {}

    private ClusterKeyApi() {}
}
