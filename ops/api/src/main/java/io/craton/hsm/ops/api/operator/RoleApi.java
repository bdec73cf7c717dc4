package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations that list the roles, and assign them to groups and operators. */
public final class RoleApi {
    public static final Endpoint<Empty, RoleList> LIST =
            new Endpoint<>(AdminOperation.ROLE_LIST, Empty.class, RoleList.class);
    public static final Endpoint<Assignment, ActionResult> GRANT =
            new Endpoint<>(AdminOperation.ROLE_GRANT, Assignment.class, ActionResult.class);
    public static final Endpoint<Assignment, ActionResult> REVOKE =
            new Endpoint<>(AdminOperation.ROLE_REVOKE, Assignment.class, ActionResult.class);

    /**
     * Roles of either a {@code group} or the operator with this {@code name}.
     *
     * @param tokens the labels of the tokens to which the roles are limited; absent for the whole cluster
     */
    public record Assignment(
            String provider,
            @Nullable String group,
            @Nullable String name,
            List<String> roles,
            @Nullable List<String> tokens)
            implements AuditedRequest {}

    /** @param operations the IDs of the operations that need the permission */
    public record PermissionEntry(String meaning, List<String> roles, List<String> operations) {}

    /** @param directories the providers whose groups are DNs, which have several spellings */
    public record RoleList(
            List<String> roles,
            List<PermissionEntry> permissions,
            List<Assignment> assignments,
            List<String> directories) {}

    private RoleApi() {}
}
