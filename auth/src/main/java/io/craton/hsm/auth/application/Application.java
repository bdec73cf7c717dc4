package io.craton.hsm.auth.application;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.id.SlotSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of {@code gateway.applications} in the configuration file. It has no access beyond what it states.
 *
 * @param name the common name of its certificate, {@link #ANY} or {@link #ANY_LOCAL_USER}
 * @param users the local users whose processes belong to this application, by name or numeric ID
 * @param groups the names of the local groups whose processes and members belong to this application
 * @param rights what it may do with every key in its slots
 */
public record Application(String name, Set<String> users, Set<String> groups, SlotSet slots, Set<Right> rights) {
    /** Matches every certificate that no other entry names. */
    public static final String ANY = "*";

    /** Matches the processes of root, the node's user and its group that no other entry names. */
    public static final String ANY_LOCAL_USER = new Credential.AnyLocalUser().text();

    /** The rights of an entry that lists none. They suffice for programs that generate and use their own keys. */
    public static final Set<Right> DEFAULT_RIGHTS = Set.copyOf(Right.parse("use,create,destroy"));

    public Application {
        users = Set.copyOf(users);
        groups = Set.copyOf(groups);
        rights = Set.copyOf(rights);
        if (name.isEmpty() || (isWildcard(name) && !(users.isEmpty() && groups.isEmpty()))) {
            throw new IllegalArgumentException(
                    "an application needs a name, and a wildcard cannot have users or groups");
        }
    }

    public static boolean isWildcard(String name) {
        return name.equals(ANY) || name.equals(ANY_LOCAL_USER);
    }

    /** The registry entries that admit the same clients as {@code configured}. */
    public static List<RegisteredApplication> imported(List<Application> configured, Author author) {
        Set<String> names = configured.stream().map(Application::name).collect(Collectors.toSet());
        Set<Credential> taken = new HashSet<>();
        List<RegisteredApplication> entries = new ArrayList<>();
        for (Application it : configured) {
            // A user or group that is listed twice belongs to its first entry.
            List<Credential> credentials = it.credentials().filter(taken::add).toList();
            String name = it.name.equals(ANY) ? unused(credentials.getFirst().text(), names) : it.name;
            entries.add(entry(name, credentials, it.policy(), author));
        }
        return entries;
    }

    private AccessPolicy policy() {
        return slots.isEmpty() || rights.isEmpty()
                ? AccessPolicy.NONE
                : new AccessPolicy(List.of(new Grant(slots, List.of(), rights)), Rates.UNLIMITED);
    }

    private Stream<Credential> credentials() {
        if (isWildcard(name)) {
            return Stream.of(name.equals(ANY) ? new Credential.AnyCertificate() : new Credential.AnyLocalUser());
        }
        return Stream.concat(
                Stream.of(new Credential.CommonName(name)),
                Stream.concat(
                        users.stream().sorted().map(Credential.UnixUser::new),
                        groups.stream().sorted().map(Credential.UnixGroup::new)));
    }

    private static String unused(String name, Set<String> names) {
        return names.contains(name) ? unused(name + "-1", names) : name;
    }

    private static RegisteredApplication entry(
            String name, List<Credential> credentials, AccessPolicy policy, Author author) {
        return new RegisteredApplication(
                name,
                RegisteredApplication.IMPORTED,
                "",
                credentials,
                List.of(),
                policy,
                ResourceLimits.DEFAULT,
                false,
                author);
    }
}
