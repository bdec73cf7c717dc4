package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the roles, and assigns them to groups and operators. */
public final class RoleResource {
    /** Roles of either a {@code group} or the operator with this {@code name}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Assignment(
            String provider,
            @Nullable String group,
            @Nullable String name,
            List<String> roles) implements OnRecord {
        static Assignment of(Assignee assignee, Set<Role> roles) {
            boolean isGroup = assignee.kind() == Assignee.Kind.GROUP;
            return new Assignment(
                    assignee.provider(),
                    isGroup ? assignee.name() : null,
                    isGroup ? null : assignee.name(),
                    SettingsRoutes.labels(roles));
        }

        /** @throws IllegalArgumentException if there is no valid group or name */
        Assignee assignee(OperatorSettings now) {
            if (group != null && name == null) {
                return now.group(provider, group);
            }
            if (name != null && group == null) {
                return new Assignee(provider, Assignee.Kind.OPERATOR, name);
            }
            throw new IllegalArgumentException("specify either a group or the name of an operator");
        }
    }

    /** @param operations the IDs of the operations that need the permission */
    record PermissionEntry(String meaning, List<String> roles, List<String> operations) {}

    record Roles(List<String> roles, List<PermissionEntry> permissions, List<Assignment> assignments) {}

    /** Keeps a description below the size limit of an approval request. */
    private static final int MAX_LISTED_HOLDERS = 4;

    private final SettingsRoutes settings;

    public RoleResource(NodeAccess node) {
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                settings.read(AdminOperation.ROLE_LIST, Roles.class, RoleResource::list),
                settings.changeWithCertificates(AdminOperation.ROLE_GRANT, Assignment.class, RoleResource::grant),
                settings.change(AdminOperation.ROLE_REVOKE, Assignment.class, RoleResource::revoke));
    }

    private static Roles list(OperatorSettings now) {
        return new Roles(
                SettingsRoutes.labels(EnumSet.allOf(Role.class)),
                Stream.of(Permission.values())
                        .map(RoleResource::entry)
                        .filter(entry -> !entry.operations().isEmpty())
                        .toList(),
                now.roles().entrySet().stream()
                        .map(entry -> Assignment.of(entry.getKey(), entry.getValue()))
                        .toList());
    }

    private static PermissionEntry entry(Permission permission) {
        return new PermissionEntry(
                permission.meaning(),
                Stream.of(Role.values())
                        .filter(role -> PermissionTable.allows(Set.of(role), permission))
                        .map(Role::label)
                        .toList(),
                Stream.of(AdminOperation.values())
                        .filter(operation -> operation.permission().equals(Optional.of(permission)))
                        .map(AdminOperation::id)
                        .toList());
    }

    private static Edit grant(CertificateDuties duties, ApiCall<Assignment> call) {
        OperatorSettings now = duties.rules().settings();
        Assignee assignee = assignee(now, call.request());
        Set<Role> granted = ApiSettings.roles(call.request().roles());
        if (assignee.mayInclude(call.caller())) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "You cannot grant roles to yourself or to a group that you may be in. Ask another security officer.");
        }
        Set<Role> roles = EnumSet.copyOf(granted);
        roles.addAll(now.rolesOf(assignee));
        Edit edit = edit(now, assignee, roles, "Grant " + words(granted) + " to ");
        return new Edit(edit.settings(), withHolders(edit.summary(), duties.reachedBy(call.request())), edit.done());
    }

    /** Approvers must know who gets the roles: anyone may have enrolled a viewer in a group that had none yet. */
    private static ChangeSummary withHolders(ChangeSummary grant, List<EnrolledCertificate> reached) {
        List<String> names = reached.stream()
                .map(it -> Wording.quote(it.name()))
                .distinct()
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return grant;
        }
        String listed = names.size() > MAX_LISTED_HOLDERS
                ? names.size() + " operators; see 'craton-admin operator certificate list'"
                : String.join(", ", names);
        return new ChangeSummary(
                        grant.words() + ", which includes the enrolled certificates of " + listed, grant.basis())
                .basedOn(names);
    }

    private static Edit revoke(OperatorSettings now, ApiCall<Assignment> call) {
        Assignee assignee = assignee(now, call.request());
        Set<Role> revoked = ApiSettings.roles(call.request().roles());
        if (!now.rolesOf(assignee).containsAll(revoked)) {
            // Success would suggest that access has ended, although it may come from a group or another spelling.
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    "The " + words(assignee) + " was granted " + words(now.rolesOf(assignee))
                            + ". Roles that an operator has through a group can be revoked only from that group.");
        }
        Set<Role> roles = EnumSet.copyOf(now.rolesOf(assignee));
        roles.removeAll(revoked);
        return edit(now, assignee, roles, "Revoke " + words(revoked) + " from ");
    }

    private static Edit edit(OperatorSettings now, Assignee assignee, Set<Role> roles, String verb) {
        long provider = now.provider(assignee.provider())
                .map(ProviderDefinition::revision)
                .orElse(0L);
        return new Edit(
                now.withRoles(assignee, roles),
                ChangeSummary.of(verb + words(assignee)).basedOn(provider),
                "The " + words(assignee) + " now has " + words(roles) + ".");
    }

    private static Assignee assignee(OperatorSettings now, Assignment request) {
        if (!now.hasProvider(request.provider())) {
            throw new Refusal(ProblemKind.NOT_FOUND, "There is no such provider, or its roles are fixed.");
        }
        return request.assignee(now);
    }

    private static String words(Assignee assignee) {
        return (assignee.kind() == Assignee.Kind.GROUP ? "group " : "operator ") + Wording.quote(assignee.name())
                + " of provider " + assignee.provider();
    }

    private static String words(Set<Role> roles) {
        return roles.isEmpty()
                ? "no roles"
                : (roles.size() == 1 ? "the role " : "the roles ") + String.join(", ", SettingsRoutes.labels(roles));
    }
}
