package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.api.operator.RoleApi.Assignment;
import io.craton.hsm.ops.api.operator.RoleApi.PermissionEntry;
import io.craton.hsm.ops.api.operator.RoleApi.RoleList;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenLookup;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the roles, and assigns them to groups and operators. */
public final class RoleResource {
    /** Keeps a description below the size limit of an approval request. */
    private static final int MAX_LISTED_HOLDERS = 4;

    private final NodeAccess node;
    private final SettingsRoutes settings;

    public RoleResource(NodeAccess node) {
        this.node = node;
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                                RoleApi.LIST,
                                call -> settings.with(
                                        service -> list(service.current().settings(), call)))
                        .keptToOwnTokens(),
                settings.changeWithCertificates(RoleApi.GRANT, this::grant),
                settings.change(RoleApi.REVOKE, this::revoke));
    }

    private RoleList list(OperatorSettings now, ApiCall<?> call) {
        SlotSet visible = call.caller().tokensFor(AdminOperation.ROLE_LIST);
        TokenLookup names = new TokenLookup(node, call, visible);
        List<Assignment> assignments = new ArrayList<>();
        now.roles()
                .forEach((assignee, roles) -> roles.within(visible)
                        .byTokens()
                        .forEach((tokens, held) -> assignments.add(
                                assignment(assignee, held, tokens.isAll() ? null : names.labels(tokens)))));
        return new RoleList(
                SettingsRoutes.labels(EnumSet.allOf(Role.class)),
                Stream.of(Permission.values())
                        .map(RoleResource::entry)
                        .filter(entry -> !entry.operations().isEmpty())
                        .toList(),
                assignments,
                now.providers().values().stream()
                        .filter(it -> it.kind() == ProviderDefinition.Kind.LDAP)
                        .map(ProviderDefinition::name)
                        .toList());
    }

    private static Assignment assignment(Assignee assignee, Set<Role> roles, @Nullable List<String> tokens) {
        boolean isGroup = assignee.kind() == Assignee.Kind.GROUP;
        return new Assignment(
                assignee.provider(),
                isGroup ? assignee.name() : null,
                isGroup ? null : assignee.name(),
                SettingsRoutes.labels(roles),
                tokens);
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

    /** The roles and tokens that a request names. */
    private Roles requested(AdminOperation operation, ApiCall<Assignment> call) {
        Set<Role> roles = ApiSettings.roles(call.request().roles());
        List<String> labels = call.request().tokens();
        if (labels == null) {
            return Roles.of(roles);
        }
        if (labels.isEmpty()) {
            throw new IllegalArgumentException("tokens: expected one or more labels");
        }
        TokenLookup names = new TokenLookup(node, call, call.caller().tokensFor(operation));
        return Roles.of(roles, labels.stream().map(names::slot).map(SlotSet::of).reduce(SlotSet.NONE, SlotSet::or));
    }

    private Edit grant(CertificateDuties duties, ApiCall<Assignment> call) {
        OperatorSettings now = duties.rules().settings();
        Roles granted = requested(AdminOperation.ROLE_GRANT, call);
        Impact impact = Impact.ofGiving(AdminOperation.ROLE_GRANT, granted);
        impact.requireAllowed(call.caller());
        Assignee assignee = assignee(now, call.request());
        if (assignee.mayInclude(call.caller())) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "You cannot grant roles to yourself or to a group that you may be in. Ask another security"
                            + " officer.");
        }
        String roles = words(granted.names(), call.request());
        return new Edit(
                now.withRoles(assignee, now.rolesOf(assignee).plus(granted)),
                withHolders(
                        summary(now, assignee, "Grant " + roles + " to ", granted), duties.reachedBy(call.request())),
                "The " + words(assignee) + " now has " + roles + ".",
                impact);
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

    /** Without tokens, a role is revoked for all tokens that the caller manages. */
    private Edit revoke(OperatorSettings now, ApiCall<Assignment> call) {
        Assignee assignee = assignee(now, call.request());
        Roles named = requested(AdminOperation.ROLE_REVOKE, call);
        Roles held = now.rolesOf(assignee).within(call.caller().tokensFor(AdminOperation.ROLE_REVOKE));
        Roles revoked = held.minus(held.minus(named));
        String roles = words(named.names(), call.request());
        if (call.request().tokens() == null ? !revoked.names().equals(named.names()) : !revoked.equals(named)) {
            // Success would suggest that access has ended, although it may come from a group or another spelling.
            throw new Refusal(
                    ProblemKind.NOT_FOUND,
                    "The " + words(assignee) + " was not granted " + roles
                            + ". Revoke a role as 'craton-admin operator roles' lists it: a role that an operator has"
                            + " through a group can be revoked only from that group.");
        }
        return new Edit(
                now.withRoles(assignee, now.rolesOf(assignee).minus(revoked)),
                summary(now, assignee, "Revoke " + roles + " from ", revoked),
                "The " + words(assignee) + " no longer has " + roles + ".",
                Impact.of(AdminOperation.ROLE_REVOKE, revoked.allTokens()));
    }

    private static ChangeSummary summary(OperatorSettings now, Assignee assignee, String verb, Roles roles) {
        long provider = now.provider(assignee.provider())
                .map(ProviderDefinition::revision)
                .orElse(0L);
        return ChangeSummary.of(verb + words(assignee)).basedOn(provider).basedOn(roles);
    }

    private static Assignee assignee(OperatorSettings now, Assignment request) {
        if (!now.hasProvider(request.provider())) {
            throw new Refusal(ProblemKind.NOT_FOUND, "There is no such provider, or its roles are fixed.");
        }
        return namedIn(request, now);
    }

    /** @throws IllegalArgumentException if there is no valid group or name */
    static Assignee namedIn(Assignment request, OperatorSettings now) {
        if (request.group() != null && request.name() == null) {
            return now.group(request.provider(), request.group());
        }
        if (request.name() != null && request.group() == null) {
            return new Assignee(request.provider(), Assignee.Kind.OPERATOR, request.name());
        }
        throw new IllegalArgumentException("specify either a group or the name of an operator");
    }

    private static String words(Assignee assignee) {
        return (assignee.kind() == Assignee.Kind.GROUP ? "group " : "operator ") + Wording.quote(assignee.name())
                + " of provider " + assignee.provider();
    }

    private static String words(Set<Role> roles, Assignment request) {
        List<String> tokens = request.tokens();
        return (roles.size() == 1 ? "the role " : "the roles ")
                + String.join(", ", SettingsRoutes.labels(roles))
                + (tokens == null
                        ? ""
                        : (tokens.size() == 1 ? " in token " : " in the tokens ")
                                + tokens.stream().map(Wording::quote).collect(Collectors.joining(", ")));
    }
}
