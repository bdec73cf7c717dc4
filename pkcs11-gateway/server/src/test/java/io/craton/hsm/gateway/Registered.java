package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.Application;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationEvent;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.id.SlotSet;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds a registry as an operator would. Immutable. */
public record Registered(ApplicationRegistry registry) {
    private static final Author AUTHOR = new Author("anne", 1);

    public static Registered imported(Application... configured) {
        return new Registered(ApplicationRegistry.BLANK.after(new ApplicationEvent.Imported(
                Application.imported(List.of(configured), AUTHOR), ApplicationRegistry.BLANK.fileDigest())));
    }

    /** An entry of the configuration file with all rights. */
    public static Application entry(String name, Set<String> users, Set<String> groups, SlotSet slots) {
        return new Application(name, users, groups, slots, EnumSet.allOf(Right.class));
    }

    /** These entries, and one for any local user unless they name users or groups. */
    public static Registered withLocalUsers(Application... configured) {
        boolean namesNone = Stream.of(configured)
                .allMatch(it -> it.users().isEmpty() && it.groups().isEmpty());
        Application local = entry(Application.ANY_LOCAL_USER, Set.of(), Set.of(), SlotSet.ALL);
        return imported(Stream.concat(Stream.of(configured), Stream.of(local).filter(_ -> namesNone))
                .toArray(Application[]::new));
    }

    /** The settings of a gateway on which local users may do everything. */
    public static GatewaySettings openGateway(Path socket) {
        return GatewaySettings.of(socket, "n1")
                .withAdmission(AdmissionControl.fixed(withLocalUsers().list()));
    }

    public Registered create(String name, String... credentials) {
        return after(new ApplicationCommand.Create(
                name, Settings.of(Stream.of(credentials).map(Credential::parse).toList(), List.of())));
    }

    public Registered remove(String name, String credential) {
        return after(
                new ApplicationCommand.Change(name, Settings.of(List.of(), List.of(Credential.parse(credential)))));
    }

    Registered grant(String name, String grant) {
        return after(new ApplicationCommand.AddGrant(name, Grant.parse(grant)));
    }

    public Registered revoke(String name) {
        return after(new ApplicationCommand.Revoke(name));
    }

    public Registered after(ApplicationCommand command) {
        var accepted = (ApplicationMachine.Decision.Accepted) ApplicationMachine.decide(registry, command, AUTHOR);
        return new Registered(registry.afterAll(accepted.events()));
    }

    public AllowList list() {
        return new AllowList(registry.applications());
    }
}
