package io.craton.hsm.ops.dev;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.auth.application.ApiTokens;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.setup.files.SetupException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives a node its first token, and the applications that may do everything with it. Safe to repeat at each start. */
final class DevToken {
    /** For the interfaces that need no PIN. It has only one token, so that clients find it under Vault's usual paths. */
    static final String APPLICATION = "dev";

    private static final String PKCS11_APPLICATION = "dev-pkcs11";
    private static final String AUTHOR = "craton-hsm dev";
    private static final SlotId SLOT = new SlotId(0);
    private static final String RIGHTS = "allow=use,export,create,destroy,lifecycle";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CREDENTIAL_LIFETIME = Duration.ofDays(3_650);

    private final ServingServices node;
    private final DevOptions options;

    DevToken(ServingServices node, DevOptions options) {
        this.node = node;
        this.options = options;
    }

    /** Creates the token, unless an earlier run has done so. Returns its label. */
    String create() {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        TokenView present = Refusal.valueOf(node.admin().token(SLOT, deadline)).view();
        if (present.initialized()) {
            return present.label();
        }
        try (NewToken token = new NewToken(
                "", options.tokenLabel, 0, secret(options.soPin), secret(options.pin), true, Optional.empty())) {
            Refusal.valueOf(node.admin().tokenManager().create(SLOT, token, request(), deadline));
        }
        return options.tokenLabel;
    }

    /** Tests bring the key policies of their production accounts. */
    void allowAwsPolicies() {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        String serial =
                Refusal.valueOf(node.admin().token(SLOT, deadline)).view().serial();
        var change = new TokenPolicy.Change(Optional.empty(), List.of(Exemption.UNENFORCED_AWS_POLICIES), List.of());
        var command = new TokenCommand.ConfigureToken(serial, change, request());
        Refusal.valueOf(node.admin().tokenManager().configure(SLOT, command, deadline));
    }

    private RequestId request() {
        return new RequestId(node.hsm().admit(new Peer.Operator(AUTHOR)).application(), 1);
    }

    private Secret secret(String pin) {
        return node.hsm().secrets().take(pin.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * @param group the Unix group of this process. It is named instead of the user, so that an application of {@code
     *     --apply} can claim the user. Its other members cannot reach the socket
     */
    void admitApplications(String group, Credential kmipCertificate) throws AgreedState.UnavailableException {
        Instant expires = TimeOfDay.CLOCK.instant().plus(CREDENTIAL_LIFETIME);
        admit(
                APPLICATION,
                EnumSet.complementOf(EnumSet.of(ApplicationInterface.PKCS11)),
                List.of(
                        ApiTokens.chosen(options.apiToken, expires),
                        node.applications().chosenAccessKey(options.accessKey, options.secretKey, expires),
                        kmipCertificate),
                "slot=" + SLOT.value() + " keys=all " + RIGHTS);
        admit(
                PKCS11_APPLICATION,
                Set.of(ApplicationInterface.PKCS11),
                List.of(new Credential.UnixGroup(group), new Credential.UnixGroup("root")),
                "slot=all keys=all " + RIGHTS + ",so");
    }

    /** Replaces the credentials of an earlier run, whose options may have been different. */
    private void admit(String name, Set<ApplicationInterface> interfaces, List<Credential> credentials, String grant)
            throws AgreedState.UnavailableException {
        Optional<RegisteredApplication> earlier =
                node.applications().read().find(name).filter(it -> !it.revoked());
        var settings = new ApplicationCommand.Settings(
                "Created by " + AUTHOR,
                interfaces,
                credentials,
                earlier.map(RegisteredApplication::credentials).orElse(List.of()),
                null,
                null,
                null,
                null,
                null,
                interfaces.contains(ApplicationInterface.KMIP) ? ClientProfile.PYKMIP : null,
                false);
        change(
                earlier.isEmpty()
                        ? new ApplicationCommand.Create(name, settings)
                        : new ApplicationCommand.Change(name, settings));
        change(new ApplicationCommand.AddGrant(name, Grant.parse(grant)));
    }

    private void change(ApplicationCommand command) throws AgreedState.UnavailableException {
        if (node.applications().change(command, AUTHOR) instanceof ApplicationService.Result.Refused(var refusal)) {
            throw new SetupException(refusal.message());
        }
    }
}
