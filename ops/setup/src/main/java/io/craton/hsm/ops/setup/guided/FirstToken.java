package io.craton.hsm.ops.setup.guided;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.secret.RandomPin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.files.Access;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.AdminApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    /** See {@link AdminApi#call}. */
    interface Api {
        Optional<JsonNode> call(AdminOperation operation, Map<String, ?> fields, Object... pathValues);
    }

    private final Path directory;
    private final Api api;
    private int timeouts;

    FirstToken(Installation installation) {
        this(installation.configuration().resolve("pins"), new AdminApi(installation, "security-officer")::call);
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
        if (api.call(AdminOperation.CLUSTER_SHOW, Map.of())
                        .orElseThrow()
                        .path("level")
                        .asInt()
                == 0) {
            // A new cluster sets the highest level by itself, within seconds.
            return Optional.of("the cluster has not enabled its features yet");
        }
        JsonNode token = api.call(AdminOperation.TOKEN_SHOW, Map.of(), SLOT)
                .orElseThrow()
                .path("token");
        if (token.isMissingNode()) {
            return Optional.of("the token in slot 0 does not answer");
        }
        if (!token.required("initialized").asBoolean()) {
            change(AdminOperation.TOKEN_INIT, Map.of("label", label, "soPin", pin(soPinFile())), SLOT);
        }
        if (!token.at("/userPin/set").asBoolean() && Files.exists(soPinFile())) {
            change(AdminOperation.PIN_RESET, Map.of("soPin", pin(soPinFile()), "newPin", pin(userPinFile())), SLOT);
        }
        // A token that has keys is in use, and an operator may have made it attended on purpose.
        if (!token.path("unattended").asBoolean()
                && token.path("objects").asInt() == 0
                && Files.exists(userPinFile())) {
            change(
                    AdminOperation.TOKEN_SET_UNATTENDED,
                    Map.of("unattended", true, "userPin", pin(userPinFile())),
                    SLOT);
        }
        admitRoot();
        return Optional.empty();
    }

    private void admitRoot() {
        Optional<JsonNode> earlier = api.call(AdminOperation.APPLICATION_LIST_REGISTERED, Map.of())
                .orElseThrow()
                .path("applications")
                .valueStream()
                .filter(it -> it.path("name").asText().equals(APPLICATION))
                .findFirst();
        if (earlier.isEmpty()) {
            change(
                    AdminOperation.APPLICATION_CREATE,
                    Map.of(
                            "name",
                            APPLICATION,
                            "description",
                            "Root on the nodes' machines",
                            "interfaces",
                            List.of(ApplicationInterface.PKCS11.text()),
                            "credentials",
                            List.of("user:root")));
        }
        // An operator may have revoked it, or chosen its grants.
        if (earlier.filter(it -> !it.path("state").asText().equals("active")
                        || !it.path("grants").isEmpty())
                .isEmpty()) {
            change(
                    AdminOperation.APPLICATION_GRANT,
                    Map.of("grant", "slot=" + SLOT + " keys=all allow=use,create,destroy"),
                    APPLICATION);
        }
    }

    private void change(AdminOperation operation, Map<String, ?> fields, Object... path) {
        if (api.call(operation, fields, path).isEmpty()) {
            throw new SetupException(operation.id() + " needs approval.");
        }
    }

    private char[] pin(Path file) {
        if (!Files.exists(file)) {
            SafeFiles.directory(directory, Access.PRIVATE);
            SafeFiles.write(file, RandomPin.generate(ProfileOption.random()), Access.PRIVATE);
        }
        return SafeFiles.readText(file).strip().toCharArray();
    }
}
