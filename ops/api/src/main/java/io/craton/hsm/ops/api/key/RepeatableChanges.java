package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.admin.AdminOperation;
import java.util.EnumSet;
import java.util.Set;

/**
 * The changes whose idempotency key holds on every node, because they are one command that their token remembers. For
 * all others, only the node that has answered knows the key.
 */
public final class RepeatableChanges {
    private static final Set<AdminOperation> WITH_FIRST_RESULT = EnumSet.of(
            AdminOperation.KEY_GENERATE,
            AdminOperation.KEY_IMPORT,
            AdminOperation.KEY_ROTATE,
            AdminOperation.KEY_ROTATION_SET,
            AdminOperation.KEY_ROTATION_REMOVE,
            AdminOperation.KEY_TAG,
            AdminOperation.KEY_SUSPEND,
            AdminOperation.KEY_ACTIVATE,
            AdminOperation.KEY_DEACTIVATE,
            AdminOperation.KEY_COMPROMISE,
            AdminOperation.KEY_DISABLE,
            AdminOperation.KEY_ENABLE,
            AdminOperation.KEY_REQUIRE_APPROVAL,
            AdminOperation.KEY_DELETION_SET,
            AdminOperation.KEY_DELETION_CANCEL);

    /** Their repetition changes nothing, but can be refused because of what the first attempt has done. */
    private static final Set<AdminOperation> AT_MOST_ONCE = EnumSet.of(
            AdminOperation.KEY_SET,
            AdminOperation.KEY_LIMIT_SET,
            AdminOperation.KEY_LIMIT_REMOVE,
            AdminOperation.KEY_CONSTRAINT_REMOVE,
            AdminOperation.KEY_ROTATION_COMPLETE,
            AdminOperation.KEY_ROTATION_UNDO,
            AdminOperation.KEY_RENAME,
            AdminOperation.KEY_DESTROY,
            AdminOperation.KEY_UNDELETE,
            AdminOperation.KEY_PURGE,
            AdminOperation.OBJECT_DESTROY);

    private RepeatableChanges() {}

    /** Whether a client may simply send the request again with the same key, to any node. */
    public static boolean hasFirstResult(AdminOperation operation) {
        return WITH_FIRST_RESULT.contains(operation);
    }

    /** A key file can take several commands. Its import skips what the token has, and so needs no key. */
    public static boolean isRememberedByToken(AdminOperation operation, Record request) {
        return request instanceof KeyFiles.Import it
                ? operation == AdminOperation.KEY_IMPORT && Boolean.TRUE.equals(it.secret())
                : WITH_FIRST_RESULT.contains(operation) || AT_MOST_ONCE.contains(operation);
    }
}
