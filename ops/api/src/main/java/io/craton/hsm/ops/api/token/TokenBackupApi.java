package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Nothing;

/** What clients need to know about long token backups and restores. */
public final class TokenBackupApi {
    /** The longest body of a request that uploads a part of a file. */
    public static final int MAX_UPLOAD_BYTES = 2 << 20;

    public static final Endpoint<Nothing, BackupProgress> PROGRESS =
            new Endpoint<>(AdminOperation.TOKEN_BACKUP_PROGRESS, Nothing.class, BackupProgress.class);

    /**
     * @param step {@code examining}, {@code numbering}, {@code writing}, {@code checking} or {@code restoring}
     * @param done the objects that this step has finished
     */
    public record BackupProgress(String step, int done, int objects) {}

    private TokenBackupApi() {}
}
