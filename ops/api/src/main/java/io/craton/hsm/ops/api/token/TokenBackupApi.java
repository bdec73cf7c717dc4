package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotAudited;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.backup.FilePart;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations that back up and restore single tokens. */
public final class TokenBackupApi {
    /** The longest body of a request that uploads a part of a file, or a secret. */
    public static final int MAX_UPLOAD_BYTES = 2 << 20;

    public static final Endpoint<Empty, BackupProgress> PROGRESS =
            new Endpoint<>(AdminOperation.TOKEN_BACKUP_PROGRESS, Empty.class, BackupProgress.class);
    public static final Endpoint<TokenBackupRequest, TokenBackup> BACKUP =
            new Endpoint<>(AdminOperation.TOKEN_BACKUP, TokenBackupRequest.class, TokenBackup.class);
    public static final Endpoint<FilePart.From, FilePart> DOWNLOAD =
            new Endpoint<>(AdminOperation.TOKEN_BACKUP_DOWNLOAD, FilePart.From.class, FilePart.class);
    public static final Endpoint<UploadRequest, Empty> UPLOAD =
            new Endpoint<>(AdminOperation.TOKEN_BACKUP_UPLOAD, UploadRequest.class, Empty.class);
    public static final Endpoint<TokenRestoreRequest, TokenRestored> RESTORE =
            new Endpoint<>(AdminOperation.TOKEN_RESTORE, TokenRestoreRequest.class, TokenRestored.class);

    /**
     * @param step {@code examining}, {@code numbering}, {@code writing}, {@code checking} or {@code restoring}
     * @param done the objects that this step has finished
     */
    public record BackupProgress(String step, int done, int objects) {}

    /**
     * Either {@code passphrase}, or {@code threshold} and {@code shares}.
     *
     * @param shares how many shares to create
     */
    public record TokenBackupRequest(
            Pin soPin,
            Pin userPin,
            @Nullable Pin passphrase,
            @Nullable Integer threshold,
            @Nullable Integer shares) implements AuditedRequest {}

    /**
     * @param digest the SHA-256 of the file, under which the caller can download it from this node for an hour
     * @param omitted the number of stateful private keys that were left out
     * @param shares returned only once, and stored nowhere
     */
    public record TokenBackup(
            String digest,
            String label,
            String serial,
            int objects,
            int omitted,
            @NotAudited List<String> shares,
            String words)
            implements NotCached, AuditedResponse, HasMessage {}

    /** @param data base64 texts whose bytes follow each other; the API limits the length of each */
    public record UploadRequest(Long offset, List<String> data) {}

    /**
     * Either {@code passphrase} or {@code shares}.
     *
     * @param digest the SHA-256 of the file that the caller has uploaded to this node
     * @param shares separated by commas
     * @param label by default the one in the backup
     * @param soPin a new PIN, like {@code userPin}
     * @param dryRun check everything, and change nothing
     */
    public record TokenRestoreRequest(
            String digest,
            @Nullable Pin passphrase,
            @Nullable Pin shares,
            @Nullable String label,
            Pin soPin,
            Pin userPin,
            @Nullable Boolean dryRun)
            implements AuditedRequest {}

    /** @param created when the backup was created, in the cluster {@code cluster} */
    public record TokenRestored(
            int slot, String label, String serial, int objects, String cluster, Instant created, String words)
            implements AuditedResponse, HasMessage {}

    private TokenBackupApi() {}
}
