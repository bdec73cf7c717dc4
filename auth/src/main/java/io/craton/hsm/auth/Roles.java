package io.craton.hsm.auth;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.id.SlotSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The roles of a person or a group, each with the tokens to which it is limited. Immutable.
 *
 * @param tokens {@link SlotSet#ALL} for a role that covers the whole cluster
 */
public record Roles(Map<Role, SlotSet> tokens) {
    public static final Roles NONE = new Roles(Map.of());

    public Roles {
        tokens = Collections.unmodifiableMap(copy(tokens));
    }

    /** Roles that cover the whole cluster. */
    public static Roles of(Set<Role> roles) {
        return of(roles, SlotSet.ALL);
    }

    public static Roles of(Set<Role> roles, SlotSet tokens) {
        Map<Role, SlotSet> limited = new EnumMap<>(Role.class);
        roles.forEach(role -> limited.put(role, tokens));
        return new Roles(limited);
    }

    private static Map<Role, SlotSet> copy(Map<Role, SlotSet> tokens) {
        Map<Role, SlotSet> copy = new EnumMap<>(Role.class);
        copy.putAll(tokens);
        return copy;
    }

    /** The roles, whatever their tokens. This says nothing about what their holder may do. */
    public Set<Role> names() {
        return tokens.keySet();
    }

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    public SlotSet tokensOf(Role role) {
        return tokens.getOrDefault(role, SlotSet.NONE);
    }

    /** The tokens in which one of these roles has the permission. */
    public SlotSet tokensWith(Permission permission) {
        SlotSet found = SlotSet.NONE;
        for (Map.Entry<Role, SlotSet> held : tokens.entrySet()) {
            if (PermissionTable.allows(Set.of(held.getKey()), permission)) {
                found = found.or(held.getValue());
            }
        }
        return found;
    }

    /** The tokens for which these roles allow an operation. */
    public SlotSet tokensFor(AdminOperation operation) {
        SlotSet found = operation.permission().map(this::tokensWith).orElse(SlotSet.ALL);
        return found.isAll() || operation.isForTeams() ? found : SlotSet.NONE;
    }

    /** The tokens that any of these roles covers. */
    public SlotSet allTokens() {
        return tokens.values().stream().reduce(SlotSet.NONE, SlotSet::or);
    }

    /** What a team with these tokens sees of these roles. That includes no role for the whole cluster. */
    public Roles within(SlotSet visible) {
        return minus(of(names(), SlotSet.ALL.without(visible))).without(held -> held.isAll() && !visible.isAll());
    }

    /** The roles, grouped by their tokens. */
    public Map<SlotSet, Set<Role>> byTokens() {
        return names().stream().collect(Collectors.groupingBy(this::tokensOf, LinkedHashMap::new, Collectors.toSet()));
    }

    public boolean includes(Roles other) {
        return other.minus(this).isEmpty();
    }

    public Roles plus(Roles other) {
        Map<Role, SlotSet> sum = copy(tokens);
        other.tokens.forEach((role, more) -> sum.merge(role, more, SlotSet::or));
        return new Roles(sum);
    }

    /** A role that covers the whole cluster stays, unless {@code other} has it for the whole cluster too. */
    public Roles minus(Roles other) {
        Map<Role, SlotSet> rest = copy(tokens);
        rest.replaceAll((role, held) ->
                held.isAll() && !other.tokensOf(role).isAll() ? held : held.without(other.tokensOf(role)));
        return new Roles(rest).without(SlotSet::isEmpty);
    }

    private Roles without(Predicate<SlotSet> isRemoved) {
        Map<Role, SlotSet> rest = copy(tokens);
        rest.values().removeIf(isRemoved);
        return new Roles(rest);
    }
}
