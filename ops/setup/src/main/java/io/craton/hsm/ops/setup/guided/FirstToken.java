package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.secret.RandomPin;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.LocalOperator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The token in slot 0 of a new cluster, and the application through which root can try it. Each PIN is on disk before it
 * is set, and no token is initialised twice.
 */
final class FirstToken {
    private static final int SLOT = 0;
    private static final String APPLICATION = "local-root";

    /** Deriving keys from PINs can time out on a busy machine. Fewer than the attempts after which a PIN is refused. */
    private static final int MAX_TIMEOUTS = 3;

    /** See {@link LocalOperator#call}. */
    interface Api {
        <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... pathValues);
    }

    private final Path directory;
    private final Api api;
    private int timeouts;

    FirstToken(Installation installation) {
        this(installation.configuration().resolve("pins"), new LocalOperator(installation, "security-officer")::call);
    }

    FirstToken(Path directory, Api api) {
        this.directory = directory;
        this.api = api;
    }

    Path soPinFile() {
        return directory.resolve("so.pin");
    }

    Path userPinFile() {
        return directory.resolve("user.pin");
    }

    /** Returns why it has to be called again; empty when it is done. */
    Optional<String> initialise(String label) {
        try {
            return attempt(label);
        } catch (SetupException e) {
            if (e.getCause() instanceof CliException cause
                    && cause.exitCode() == ExitCode.UNAVAILABLE
                    && ++timeouts < MAX_TIMEOUTS) {
                return Optional.of("the node is busy");
            }
            throw new SetupException(e.getMessage() + " To continue, run the same command again.", e);
        }
    }

    private Optional<String> attempt(String label) {
        if (api.call(ClusterApi.SHOW, new Empty()).level() == 0) {
            // A new cluster sets the highest level by itself, within seconds.
            return Optional.of("the cluster has not enabled its features yet");
        }
        SlotView.Token token = api.call(TokenApi.SHOW, new Empty(), SLOT).token();
        if (token == null) {
            return Optional.of("the token in slot 0 does not answer");
        }
        if (!token.initialized()) {
            try (Pin soPin = pin(soPinFile())) {
                api.call(TokenApi.INIT, new TokenApi.InitRequest(label, soPin), SLOT);
            }
        }
        if (!token.userPin().set() && Files.exists(soPinFile())) {
            try (Pin soPin = pin(soPinFile());
                    Pin userPin = pin(userPinFile())) {
                api.call(TokenApi.RESET_PIN, new TokenApi.UserPinRequest(soPin, userPin), SLOT);
            }
        }
        // A token that has keys is in use, and an operator may have made it attended on purpose.
        if (!token.unattended() && token.objects() == 0 && Files.exists(userPinFile())) {
            try (Pin userPin = pin(userPinFile())) {
                api.call(UnattendedApi.SET_MODE, new UnattendedApi.ModeRequest(true, userPin), SLOT);
            }
        }
        admitRoot();
        return Optional.empty();
    }

    private void admitRoot() {
        Optional<ApplicationEntry> earlier =
                api.call(ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null)).applications().stream()
                        .filter(it -> it.name().equals(APPLICATION))
                        .findFirst();
        if (earlier.isEmpty()) {
            api.call(
                    ApplicationApi.CREATE,
                    new ApplicationApi.NewApplication(
                            APPLICATION,
                            "Root on the nodes' machines",
                            List.of(ApplicationInterface.PKCS11.text()),
                            List.of("user:root"),
                            null,
                            null));
        }
        // An operator may have revoked it, or chosen its grants.
        if (earlier.stream()
                .allMatch(it -> it.state() == ApplicationEntry.State.ACTIVE
                        && it.grants().isEmpty())) {
            api.call(
                    ApplicationApi.GRANT,
                    new ApplicationApi.GrantRequest("slot=" + SLOT + " keys=all allow=use,create,destroy"),
                    APPLICATION);
        }
    }

    private Pin pin(Path file) {
        if (!Files.exists(file)) {
            SafeFiles.directory(directory, FileAccess.PRIVATE);
            SafeFiles.write(file, RandomPin.generate(ProfileOption.random()), FileAccess.PRIVATE);
        }
        return new Pin(SafeFiles.readText(file).strip().toCharArray());
    }
}
