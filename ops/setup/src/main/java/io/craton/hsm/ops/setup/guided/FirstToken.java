package io.craton.hsm.ops.setup.guided;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.files.Access;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.AdminApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;

/** The token in slot 0 of a new cluster. Each PIN is on disk before it is set, and no token is initialised twice. */
final class FirstToken {
    private static final int SLOT = 0;
    private static final int PIN_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path directory;
    private final AdminApi api;

    FirstToken(Installation installation) {
        this.directory = installation.configuration().resolve("pins");
        this.api = new AdminApi(installation, "security-officer");
    }

    Path soPinFile() {
        return directory.resolve("so.pin");
    }

    Path userPinFile() {
        return directory.resolve("user.pin");
    }

    void initialise(String label) {
        JsonNode token = api.read(AdminOperation.TOKEN_SHOW, SLOT).path("token");
        if (token.isMissingNode()) {
            throw new SetupException("the token in slot 0 does not answer; run the same command again to continue");
        }
        boolean initialised = token.required("initialized").asBoolean();
        if (!initialised) {
            change(AdminOperation.TOKEN_INIT, Map.of("label", label, "soPin", pin(soPinFile())));
        }
        if (!token.at("/userPin/set").asBoolean() && Files.exists(soPinFile())) {
            change(AdminOperation.PIN_RESET, Map.of("soPin", pin(soPinFile()), "newPin", pin(userPinFile())));
        }
    }

    private void change(AdminOperation operation, Map<String, ?> fields) {
        if (api.call(operation, fields, SLOT).isEmpty()) {
            throw new SetupException(operation.id() + " needs approval; then run the same command again to continue");
        }
    }

    private char[] pin(Path file) {
        if (!Files.exists(file)) {
            byte[] random = new byte[PIN_BYTES];
            RANDOM.nextBytes(random);
            SafeFiles.directory(directory, Access.PRIVATE);
            SafeFiles.write(file, HexFormat.of().formatHex(random) + "\n", Access.PRIVATE);
        }
        return SafeFiles.readText(file).strip().toCharArray();
    }
}
