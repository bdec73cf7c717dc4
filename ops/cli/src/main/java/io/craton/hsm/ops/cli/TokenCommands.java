package io.craton.hsm.ops.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Slots and tokens. */
@Command(
        name = "token",
        description = "List, initialise, unlock and destroy tokens.",
        subcommands = {
            TokenCommands.List.class,
            TokenCommands.Init.class,
            TokenCommands.Unlock.class,
            TokenCommands.Blank.class
        })
final class TokenCommands {
    private TokenCommands() {}

    @Command(name = "list")
    static final class List extends OperationCommand {
        List() {
            super(AdminOperation.TOKEN_LIST);
        }

        @Override
        public Integer call() throws CliException {
            JsonNode slots = request();
            print(slots, () -> table(slots));
            return ExitCode.OK;
        }

        private static String table(JsonNode slots) {
            TextTable table = new TextTable(
                    "SLOT", "LABEL", "SERIAL", "STATE", "OBJECTS", "APPLICATIONS", "SESSIONS", "LOGINS", "USER PIN");
            for (JsonNode slot : slots.path("slots")) {
                JsonNode token = slot.path("token");
                table.row(
                        slot.path("slot").asText(),
                        token.path("label").asText(),
                        token.path("serial").asText(),
                        state(slot),
                        token.path("objects").asText(),
                        token.path("applications").asText(),
                        token.path("sessions").asText(),
                        token.path("logins").asText(),
                        pin(token.path("userPin")));
            }
            return table.toString();
        }

        private static String state(JsonNode slot) {
            if (!slot.path("answers").asBoolean()) {
                return "unavailable";
            }
            return slot.path("token").path("initialized").asBoolean() ? "initialised" : "empty";
        }

        private static String pin(JsonNode pin) {
            if (pin.path("locked").asBoolean()) {
                return "LOCKED";
            }
            if (!pin.path("set").asBoolean()) {
                return "";
            }
            int failures = pin.path("failures").asInt();
            return failures == 0 ? "set" : "set, " + failures + " failed";
        }
    }

    @Command(
            name = "init",
            description = "Initialise the token in a slot, destroying all its objects. A token that is already"
                    + " initialised requires its current SO PIN.")
    static final class Init extends AdminCommand {
        @Option(names = "--slot", required = true, paramLabel = "N", description = "Slot number.")
        private int slot;

        @Option(names = "--label", required = true, paramLabel = "TEXT", description = "Token label, at most 32 bytes.")
        private String label = "";

        @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
        private @Nullable String soPinFile;

        @Override
        public Integer call() throws CliException {
            char[] soPin = SecretSource.read(soPinFile, "SO PIN");
            try (RequestBody body = new RequestBody().put("label", label).secret("soPin", soPin)) {
                progress("Initialising the token in slot " + slot + "...");
                return done(
                        client().send(AdminOperation.TOKEN_INIT, body, slot),
                        "The token in slot " + slot + " is initialised. Set its user PIN with 'pin reset'.");
            } finally {
                Arrays.fill(soPin, '\0');
            }
        }
    }

    @Command(
            name = "unlock",
            description = "Unlock a token PIN for all applications (resets the failed attempt counters). The PIN is"
                    + " not required and does not change.")
    static final class Unlock extends AdminCommand {
        @Option(names = "--slot", required = true, paramLabel = "N", description = "Slot number.")
        private int slot;

        @Option(
                names = "--pin",
                required = true,
                paramLabel = "user|security-officer",
                description = "Which PIN to unlock: 'user' or 'security-officer'.")
        private String pin = "";

        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody().put("pin", pin)) {
                return done(
                        client().send(AdminOperation.PIN_UNLOCK, body, slot),
                        "The " + pin + " PIN of the token in slot " + slot + " is unlocked.");
            }
        }
    }

    @Command(
            name = "blank",
            description = "Destroy a token and all its keys without the SO PIN, for example if it is lost. The slot"
                    + " can then be initialised again.")
    static final class Blank extends AdminCommand {
        @Option(names = "--slot", required = true, paramLabel = "N", description = "Slot number.")
        private int slot;

        @Option(
                names = "--serial",
                required = true,
                paramLabel = "SERIAL",
                description = "Serial number of the token, as shown by 'token list', to confirm your choice.")
        private String serial = "";

        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody().put("serial", serial)) {
                return done(
                        client().send(AdminOperation.TOKEN_DESTROY, body, slot),
                        "The token in slot " + slot + " is destroyed; the slot is blank.");
            }
        }
    }
}
