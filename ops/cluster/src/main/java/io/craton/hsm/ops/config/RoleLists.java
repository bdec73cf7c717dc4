package io.craton.hsm.ops.config;

import io.craton.hsm.auth.Role;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads lists of roles. */
final class RoleLists {
    private static final String ROLES =
            Arrays.stream(Role.values()).map(Role::label).collect(Collectors.joining(", "));

    private RoleLists() {}

    /** Converts labels to roles. */
    static Set<Role> roles(Section section, String key, List<String> labels) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String label : labels) {
            Role.withLabel(label)
                    .ifPresentOrElse(roles::add, () -> section.refuse(key, "unknown role; expected one of " + ROLES));
        }
        return roles;
    }

    /** Reads the optional {@code roles} list of a section in a file, which maps groups to roles. */
    static Map<String, Set<Role>> byGroup(Section section, String group) {
        Map<String, Set<Role>> roles = new LinkedHashMap<>();
        for (Section entry :
                section.isInFile() && section.has("roles") ? section.sections("roles") : List.<Section>of()) {
            String name = entry.string("group", group);
            Set<Role> given = roles(entry, "roles", entry.strings("roles", "one or more roles"));
            if (roles.put(name, given) != null) {
                entry.refuse("group", "the group is listed twice");
            }
            entry.refuseUnknownKeys();
        }
        return roles;
    }
}
