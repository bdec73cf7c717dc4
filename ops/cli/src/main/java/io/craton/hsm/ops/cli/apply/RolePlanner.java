package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.Nullable;

/** Plans the changes of roles. It revokes a role only after all others are granted, so that no one is locked out. */
final class RolePlanner {
    /** A group or an operator, as the cluster spells it if it has a role there. */
    private record Holder(String provider, boolean isGroup, String name) {
        static Holder of(String provider, @Nullable String group, @Nullable String name) {
            return new Holder(provider, group != null, Objects.requireNonNullElse(group, name));
        }

        @Override
        public String toString() {
            return (isGroup ? "group " : "operator ") + Wording.quote(name) + " of provider " + provider;
        }
    }

    /** @param token null for the whole cluster */
    private record Held(
            Holder holder, String role, @Nullable String token) {
        Held inCluster() {
            return new Held(holder, role, null);
        }

        boolean isCoveredBy(Set<Held> others) {
            return others.contains(this) || others.contains(inCluster());
        }
    }

    private final AdminClient client;
    private final Tokens tokens;
    private final Plan plan;
    private final RoleApi.RoleList list;
    private final Set<Held> present = new LinkedHashSet<>();
    private final Set<Held> wanted = new LinkedHashSet<>();

    RolePlanner(AdminClient client, Tokens tokens, Plan plan, List<DesiredState.Assignment> file) throws CliException {
        this.client = client;
        this.tokens = tokens;
        this.plan = plan;
        this.list = AdminClient.whileLimited(() -> client.call(RoleApi.LIST, new Empty()))
                .value();
        list.assignments()
                .forEach(it -> add(present, Holder.of(it.provider(), it.group(), it.name()), it.roles(), it.tokens()));
        file.forEach(it ->
                add(wanted, spelled(Holder.of(it.providerName(), it.group(), it.name())), it.roles(), it.tokens()));
        wanted.removeIf(it -> it.token() != null && wanted.contains(it.inCluster()));
    }

    private static void add(Set<Held> all, Holder holder, List<String> roles, @Nullable List<String> tokens) {
        for (String role : roles) {
            if (tokens == null) {
                all.add(new Held(holder, role, null));
            } else {
                tokens.forEach(token -> all.add(new Held(holder, role, token)));
            }
        }
    }

    private Holder spelled(Holder holder) {
        if (!holder.isGroup() || !list.directories().contains(holder.provider())) {
            return holder;
        }
        return present.stream()
                .map(Held::holder)
                .filter(it -> it.isGroup() && it.provider().equals(holder.provider()))
                .filter(it -> isSameDn(it.name(), holder.name()))
                .findFirst()
                .orElse(holder);
    }

    private static boolean isSameDn(String stored, String other) {
        try {
            return new LdapName(stored).equals(new LdapName(other));
        } catch (InvalidNameException | IllegalArgumentException e) {
            // The cluster refuses to grant a role to it.
            return false;
        }
    }

    /** @param providerChange the change that a provider's roles must wait for, if any */
    void grant(Function<String, List<Plan.Change>> providerChange) throws CliException {
        for (RoleApi.Assignment missing : requests(wanted, it -> !it.isCoveredBy(present))) {
            grant(missing, providerChange.apply(missing.provider()));
        }
    }

    private void grant(RoleApi.Assignment request, List<Plan.Change> prerequisites) throws CliException {
        Plan.Subject subject = subject(request);
        if (!list.roles().containsAll(request.roles())) {
            subject.conflict(words(request) + ": a role must be one of " + String.join(", ", list.roles()));
            return;
        }
        List<Plan.Change> earlier = new ArrayList<>(prerequisites);
        for (String token : Objects.requireNonNullElse(request.tokens(), List.<String>of())) {
            if (!tokens.isAvailable(token, subject)) {
                return;
            }
            earlier.addAll(tokens.creation(token));
        }
        subject.add(Plan.Action.add, "grant " + words(request), () -> client.call(RoleApi.GRANT, request))
                .after(earlier);
    }

    /** Revokes the other roles. One that the file limits to tokens is revoked for the cluster, and then granted again. */
    void prune() throws CliException {
        List<Plan.Change> replacements = plan.changes(Section.providers, Section.roles);
        for (RoleApi.Assignment surplus : requests(present, it -> !it.isCoveredBy(wanted))) {
            Plan.Change revocation = subject(surplus)
                    .add(Plan.Action.remove, "revoke " + words(surplus), () -> client.call(RoleApi.REVOKE, surplus));
            revocation.after(replacements);
            Predicate<Held> isRevoked = it -> surplus.tokens() == null
                    && it.holder().equals(holder(surplus))
                    && surplus.roles().contains(it.role());
            for (RoleApi.Assignment limited : requests(wanted, isRevoked)) {
                grant(limited, List.of(revocation));
            }
        }
    }

    /** Without {@link #prune}, a file that limits a role to tokens must not suggest that the role is limited. */
    void warnOfWiderRoles(Consumer<String> warnings) {
        for (RoleApi.Assignment it : requests(wanted, it -> it.token() != null && present.contains(it.inCluster()))) {
            warnings.accept("Warning: the " + holder(it) + " has " + String.join(", ", it.roles())
                    + " in the whole cluster. Only --prune limits that to the tokens in the file.");
        }
    }

    /** One request for all roles that a holder has in the same tokens, so that they need only one approval. */
    private static List<RoleApi.Assignment> requests(Set<Held> all, Predicate<Held> isIncluded) {
        record Scope(Holder holder, List<String> tokens) {}
        Map<Held, List<String>> tokensOfRoles = new LinkedHashMap<>();
        for (Held held : all.stream().filter(isIncluded).toList()) {
            List<String> labels = tokensOfRoles.computeIfAbsent(held.inCluster(), _ -> new ArrayList<>());
            if (held.token() != null) {
                labels.add(held.token());
            }
        }
        Map<Scope, List<String>> roles = new LinkedHashMap<>();
        tokensOfRoles.forEach((role, labels) -> roles.computeIfAbsent(
                        new Scope(role.holder(), labels.stream().sorted().toList()), _ -> new ArrayList<>())
                .add(role.role()));
        List<RoleApi.Assignment> requests = new ArrayList<>();
        roles.forEach((scope, names) -> requests.add(new RoleApi.Assignment(
                scope.holder().provider(),
                scope.holder().isGroup() ? scope.holder().name() : null,
                scope.holder().isGroup() ? null : scope.holder().name(),
                names,
                scope.tokens().isEmpty() ? null : scope.tokens())));
        return requests;
    }

    private static Holder holder(RoleApi.Assignment request) {
        return Holder.of(request.provider(), request.group(), request.name());
    }

    private Plan.Subject subject(RoleApi.Assignment request) {
        return plan.subject(Section.roles, holder(request).toString());
    }

    private static String words(RoleApi.Assignment request) {
        List<String> labels = request.tokens();
        return String.join(", ", request.roles()) + " in "
                + (labels == null
                        ? "the whole cluster"
                        : labels.stream().map(Tokens::name).collect(Collectors.joining(", ")));
    }
}
