package io.craton.hsm.gateway;

import io.craton.hsm.gateway.request.SlotSet;
import java.util.Set;

/**
 * An application configured by the operator, and the slots that it may see.
 *
 * @param name the common name of its certificate, or {@link #ANY}
 * @param users the local users whose processes belong to this application, by name or numeric ID
 * @param groups the names of the local groups whose processes and members belong to this application
 */
public record Application(String name, Set<String> users, Set<String> groups, SlotSet slots) {
    /** Matches every certificate that no other entry names. */
    public static final String ANY = "*";

    public Application {
        users = Set.copyOf(users);
        groups = Set.copyOf(groups);
        if (name.isEmpty() || (name.equals(ANY) && !(users.isEmpty() && groups.isEmpty()))) {
            throw new IllegalArgumentException("an application needs a name, and \"*\" cannot have users or groups");
        }
    }

    boolean matches(LocalUser user) {
        return users.contains(user.name())
                || users.contains(Integer.toUnsignedString(user.uid()))
                || groups.contains(user.group())
                || groups.stream().anyMatch(group -> UserGroups.isMember(user.name(), group));
    }

    boolean isLocal() {
        return !users.isEmpty() || !groups.isEmpty();
    }
}
