package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ApprovalEntry;

/**
 * The operations on keys. The path variable {@code key} is the {@linkplain KeySelector#text text} of a {@link
 * KeySelector}. In responses, a field {@code key} or {@code object} is a decimal handle, which is also a selector, and
 * {@code words} is a message for people. Times are in ISO 8601, and periods are a number with the unit d, h, m or s.
 */
public final class KeyApi {
    public static final Endpoint<GenerateRequest, Generated> GENERATE =
            new Endpoint<>(AdminOperation.KEY_GENERATE, GenerateRequest.class, Generated.class);
    public static final Endpoint<KeySearch, KeyList> LIST =
            new Endpoint<>(AdminOperation.KEY_LIST, KeySearch.class, KeyList.class);
    public static final Endpoint<Empty, KeyDetails> SHOW =
            new Endpoint<>(AdminOperation.KEY_SHOW, Empty.class, KeyDetails.class);
    public static final Endpoint<KeySettings, KeyChanged> SET =
            new Endpoint<>(AdminOperation.KEY_SET, KeySettings.class, KeyChanged.class);
    public static final Endpoint<TagChange, KeyChanged> TAG =
            new Endpoint<>(AdminOperation.KEY_TAG, TagChange.class, KeyChanged.class);
    public static final Endpoint<Deletion.Destroy, Deletion.Destroyed> DESTROY =
            new Endpoint<>(AdminOperation.KEY_DESTROY, Deletion.Destroy.class, Deletion.Destroyed.class);
    public static final Endpoint<Deletion.Search, Deletion.DeletedList> LIST_DELETED =
            new Endpoint<>(AdminOperation.KEY_LIST_DELETED, Deletion.Search.class, Deletion.DeletedList.class);
    public static final Endpoint<Deletion.Undelete, KeyChanged> UNDELETE =
            new Endpoint<>(AdminOperation.KEY_UNDELETE, Deletion.Undelete.class, KeyChanged.class);
    public static final Endpoint<Empty, Deletion.Destroyed> PURGE =
            new Endpoint<>(AdminOperation.KEY_PURGE, Empty.class, Deletion.Destroyed.class);
    public static final Endpoint<Deletion.Schedule, KeyChanged> SCHEDULE_DELETION =
            new Endpoint<>(AdminOperation.KEY_DELETION_SET, Deletion.Schedule.class, KeyChanged.class);
    public static final Endpoint<Empty, KeyChanged> CANCEL_DELETION =
            new Endpoint<>(AdminOperation.KEY_DELETION_CANCEL, Empty.class, KeyChanged.class);

    public static final Endpoint<ObjectSearch, ObjectList> LIST_OBJECTS =
            new Endpoint<>(AdminOperation.OBJECT_LIST, ObjectSearch.class, ObjectList.class);
    public static final Endpoint<Empty, ObjectView> SHOW_OBJECT =
            new Endpoint<>(AdminOperation.OBJECT_SHOW, Empty.class, ObjectView.class);
    public static final Endpoint<Deletion.DestroyObjects, Deletion.Destroyed> DESTROY_OBJECTS =
            new Endpoint<>(AdminOperation.OBJECT_DESTROY, Deletion.DestroyObjects.class, Deletion.Destroyed.class);

    public static final Endpoint<Empty, KeyStateView> SHOW_STATE =
            new Endpoint<>(AdminOperation.KEY_SHOW_STATE, Empty.class, KeyStateView.class);
    public static final Endpoint<StateRequest, StateChanged> SUSPEND = state(AdminOperation.KEY_SUSPEND);
    public static final Endpoint<StateRequest, StateChanged> ACTIVATE = state(AdminOperation.KEY_ACTIVATE);
    public static final Endpoint<StateRequest, StateChanged> DEACTIVATE = state(AdminOperation.KEY_DEACTIVATE);
    public static final Endpoint<StateRequest, StateChanged> COMPROMISE = state(AdminOperation.KEY_COMPROMISE);
    public static final Endpoint<StateRequest, StateChanged> DISABLE = state(AdminOperation.KEY_DISABLE);
    public static final Endpoint<StateRequest, StateChanged> ENABLE = state(AdminOperation.KEY_ENABLE);
    public static final Endpoint<Empty, KeyChanged> REQUIRE_APPROVAL =
            new Endpoint<>(AdminOperation.KEY_REQUIRE_APPROVAL, Empty.class, KeyChanged.class);
    public static final Endpoint<TemporaryAccess, ApprovalEntry> REQUEST_ACCESS =
            new Endpoint<>(AdminOperation.ACCESS_REQUEST, TemporaryAccess.class, ApprovalEntry.class);
    public static final Endpoint<ConstraintRemoval, KeyChanged> REMOVE_CONSTRAINT =
            new Endpoint<>(AdminOperation.KEY_CONSTRAINT_REMOVE, ConstraintRemoval.class, KeyChanged.class);

    public static final Endpoint<Empty, KeyLimitView> SHOW_LIMITS =
            new Endpoint<>(AdminOperation.KEY_LIMIT_SHOW, Empty.class, KeyLimitView.class);
    public static final Endpoint<LimitRequest, KeyChanged> SET_LIMIT =
            new Endpoint<>(AdminOperation.KEY_LIMIT_SET, LimitRequest.class, KeyChanged.class);
    public static final Endpoint<LimitRemoval, KeyChanged> REMOVE_LIMIT =
            new Endpoint<>(AdminOperation.KEY_LIMIT_REMOVE, LimitRemoval.class, KeyChanged.class);

    public static final Endpoint<Empty, VersionList> VERSIONS =
            new Endpoint<>(AdminOperation.KEY_VERSIONS, Empty.class, VersionList.class);
    public static final Endpoint<Rotations.Rotate, Rotations.Result> ROTATE =
            new Endpoint<>(AdminOperation.KEY_ROTATE, Rotations.Rotate.class, Rotations.Result.class);
    public static final Endpoint<Rotations.Complete, Rotations.Result> COMPLETE_ROTATION =
            new Endpoint<>(AdminOperation.KEY_ROTATION_COMPLETE, Rotations.Complete.class, Rotations.Result.class);
    public static final Endpoint<Rotations.Undo, Rotations.Result> UNDO_ROTATION =
            new Endpoint<>(AdminOperation.KEY_ROTATION_UNDO, Rotations.Undo.class, Rotations.Result.class);
    public static final Endpoint<RenameRequest, KeyChanged> RENAME =
            new Endpoint<>(AdminOperation.KEY_RENAME, RenameRequest.class, KeyChanged.class);
    public static final Endpoint<Rotations.Schedule, Rotations.Result> SCHEDULE_ROTATION =
            new Endpoint<>(AdminOperation.KEY_ROTATION_SET, Rotations.Schedule.class, Rotations.Result.class);
    public static final Endpoint<Empty, Rotations.Result> UNSCHEDULE_ROTATION =
            new Endpoint<>(AdminOperation.KEY_ROTATION_REMOVE, Empty.class, Rotations.Result.class);

    public static final Endpoint<KeyFiles.Import, KeyFiles.Imported> IMPORT =
            new Endpoint<>(AdminOperation.KEY_IMPORT, KeyFiles.Import.class, KeyFiles.Imported.class);
    public static final Endpoint<KeyFiles.Import, KeyFiles.Imported> CHECK_IMPORT =
            new Endpoint<>(AdminOperation.KEY_IMPORT_CHECK, KeyFiles.Import.class, KeyFiles.Imported.class);
    public static final Endpoint<KeyFiles.Export, KeyFiles.Exported> EXPORT =
            new Endpoint<>(AdminOperation.KEY_EXPORT, KeyFiles.Export.class, KeyFiles.Exported.class);
    public static final Endpoint<Migrations.Start, Empty> START_MIGRATION =
            new Endpoint<>(AdminOperation.MIGRATION_START, Migrations.Start.class, Empty.class);
    public static final Endpoint<Migrations.Batch, Migrations.Results> MIGRATE_BATCH =
            new Endpoint<>(AdminOperation.MIGRATION_BATCH, Migrations.Batch.class, Migrations.Results.class);

    public static final Endpoint<Certificates.CsrRequest, Certificates.Csr> CSR =
            new Endpoint<>(AdminOperation.KEY_CSR, Certificates.CsrRequest.class, Certificates.Csr.class);
    public static final Endpoint<Certificates.SelfSign, Certificates.SelfSigned> SELF_SIGN =
            new Endpoint<>(AdminOperation.KEY_SELF_SIGN, Certificates.SelfSign.class, Certificates.SelfSigned.class);
    public static final Endpoint<Statements.Request, Statements.Signed> ATTEST =
            new Endpoint<>(AdminOperation.KEY_ATTEST, Statements.Request.class, Statements.Signed.class);
    public static final Endpoint<Statements.Request, Statements.Signed> USAGE_STATEMENT =
            new Endpoint<>(AdminOperation.KEY_USAGE_STATEMENT, Statements.Request.class, Statements.Signed.class);

    public static final Endpoint<Empty, Transfers.TransportKeyList> LIST_TRANSPORT_KEYS =
            new Endpoint<>(AdminOperation.TRANSFER_LIST, Empty.class, Transfers.TransportKeyList.class);
    public static final Endpoint<Transfers.Prepare, Transfers.TransportKey> PREPARE_TRANSFER =
            new Endpoint<>(AdminOperation.TRANSFER_PREPARE, Transfers.Prepare.class, Transfers.TransportKey.class);
    public static final Endpoint<Transfers.Trust, Transfers.TransportKey> TRUST_TRANSPORT_KEY =
            new Endpoint<>(AdminOperation.TRANSFER_TRUST, Transfers.Trust.class, Transfers.TransportKey.class);
    public static final Endpoint<Transfers.Export, Transfers.Exported> EXPORT_TRANSFER =
            new Endpoint<>(AdminOperation.TRANSFER_EXPORT, Transfers.Export.class, Transfers.Exported.class);
    public static final Endpoint<Transfers.Import, Transfers.Imported> IMPORT_TRANSFER =
            new Endpoint<>(AdminOperation.TRANSFER_IMPORT, Transfers.Import.class, Transfers.Imported.class);

    private KeyApi() {}

    private static Endpoint<StateRequest, StateChanged> state(AdminOperation operation) {
        return new Endpoint<>(operation, StateRequest.class, StateChanged.class);
    }
}
