package io.craton.hsm.auth.application;

import io.craton.hsm.core.access.AccessPolicy;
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
 * An entry of {@code gateway.applications} in the configuration file, and the slots that it may see.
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

    /**
     * The registry entries that admit the same clients as {@code configured}. Unless it names users or groups, they include
     * an entry for any local user.
     */
    public static List<RegisteredApplication> imported(List<Application> configured, Author author) {
        Set<String> names = configured.stream().map(Application::name).collect(Collectors.toSet());
        Set<Credential> taken = new HashSet<>();
        List<RegisteredApplication> entries = new ArrayList<>();
        for (Application it : configured) {
            // A user or group that is listed twice has always belonged to its first entry.
            List<Credential> credentials = it.credentials().filter(taken::add).toList();
            String name = it.name.equals(ANY) ? unused(credentials.getFirst().text(), names) : it.name;
            entries.add(entry(name, credentials, it.slots, author));
        }
        if (configured.stream().allMatch(it -> it.users.isEmpty() && it.groups.isEmpty())) {
            Credential anyUser = new Credential.AnyLocalUser();
            entries.add(entry(unused(anyUser.text(), names), List.of(anyUser), SlotSet.ALL, author));
        }
        return entries;
    }

    private Stream<Credential> credentials() {
        Credential certificate = name.equals(ANY) ? new Credential.AnyCertificate() : new Credential.CommonName(name);
        return Stream.concat(
                Stream.of(certificate),
                Stream.concat(
                        users.stream().sorted().map(Credential.UnixUser::new),
                        groups.stream().sorted().map(Credential.UnixGroup::new)));
    }

    private static String unused(String name, Set<String> names) {
        return names.contains(name) ? unused(name + "-1", names) : name;
    }

    private static RegisteredApplication entry(
            String name, List<Credential> credentials, SlotSet slots, Author author) {
        return new RegisteredApplication(
                name,
                RegisteredApplication.IMPORTED,
                "",
                credentials,
                List.of(),
                AccessPolicy.unrestricted(slots),
                ResourceLimits.DEFAULT,
                false,
                author);
    }
}
