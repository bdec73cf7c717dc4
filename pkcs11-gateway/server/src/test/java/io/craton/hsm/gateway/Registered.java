package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds a registry as an operator would. Immutable. */
public record Registered(ApplicationRegistry registry) {
    private static final Author AUTHOR = new Author("anne", 1);

    public static final Registered NOBODY = new Registered(ApplicationRegistry.BLANK);

    /** The credential of this process on a Unix socket. */
    public static final String ME = "user:" + System.getProperty("user.name");

    /** Adds an application with all rights in these slots. */
    public Registered with(String name, String slots, String... credentials) {
        return create(name, credentials)
                .grant(name, "slot=" + slots + " keys=all allow=use,export,create,destroy,lifecycle,so");
    }

    /** The settings of a gateway on which this user may do everything. */
    public static GatewaySettings openGateway(Path socket) {
        return GatewaySettings.of(socket, "n1")
                .withAdmission(
                        AdmissionControl.fixed(NOBODY.with("local", "all", ME).list()));
    }

    public Registered create(String name, String... credentials) {
        return after(new ApplicationCommand.Create(
                name,
                Settings.of(
                        Set.of(ApplicationInterface.PKCS11),
                        Stream.of(credentials).map(Credential::parse).toList())));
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
        return new AllowList(registry);
    }
}
