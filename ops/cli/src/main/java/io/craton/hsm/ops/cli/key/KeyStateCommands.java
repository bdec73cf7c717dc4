package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TokenLogin;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that show and change the state of a key. With {@code --handle}, they need no PIN. */
final class KeyStateCommands {
    private KeyStateCommands() {}

    /** A state with the token's record of it, in one line. */
    static String describe(String state, JsonNode record) {
        StringBuilder text = new StringBuilder(state);
        if (record.has("changedTo")) {
            text.append("; set to %s at %s by %s: %s"
                    .formatted(
                            record.path("changedTo").asText(),
                            record.path("changedAt").asText(),
                            record.path("changedBy").asText(),
                            record.path("reason").asText()));
        }
        if (record.has("deactivatesAt")) {
            text.append("; deactivated from %s: %s"
                    .formatted(
                            record.path("deactivatesAt").asText(),
                            record.path("deactivationReason").asText()));
        }
        return text.toString();
    }

    abstract static class OfKey extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Override
        public final Integer call() throws CliException {
            key.check();
            AdminClient client = client();
            int slot = login.slot(client);
            Optional<String> handle = key.givenHandle();
            return handle.isPresent() && !login.hasPinFile()
                    ? run(client, slot, handle.get(), Optional.empty())
                    : login.within(client, (_, session) -> {
                        JsonNode details = key.details(client, session);
                        return run(client, slot, details.at("/key/key").asText(), Optional.of(details));
                    });
        }

        /** @param details present if the token was opened with its PIN */
        abstract int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException;
    }

    @Command(
            name = "state",
            description = {
                "Show the state of a key, also of a destroyed one. With --handle, no PIN is needed.",
                "",
                "Example: craton-admin key state --token payments --handle 14"
            })
    static final class Show extends OfKey {
        @Override
        int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException {
            ObjectNode record = (ObjectNode) client.call(AdminOperation.KEY_SHOW_STATE, slot, handle);
            details.ifPresent(it -> record.set("state", it.at("/key/state")));
            String state = record.path("state").asText();
            if (details.isEmpty() && state.equals("active")) {
                note("Without the PIN, the dates of a private key and the original of a copy are not considered.");
            }
            return done(record, describe(state, record));
        }
    }

    abstract static class Change extends OfKey {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Why the state changes. The token and the audit log keep it.")
        private String reason = "";

        final int change(
                AdminOperation operation, AdminClient client, int slot, String handle, Optional<JsonNode> details)
                throws CliException {
            try (RequestBody body = new RequestBody().put("reason", reason)) {
                JsonNode changed = client.send(operation, body, slot, handle);
                String objects = changed.path("objects").asText();
                boolean isSeveral = objects.contains(",");
                if (details.isEmpty() && !isSeveral) {
                    note("If this key has a public key, repeat the command with --pin-file to change that too.");
                }
                return done(
                        changed,
                        "The key is " + changed.path("state").asText() + " on all nodes (object"
                                + (isSeveral ? "s " : " ") + objects.replace(",", ", ") + ").");
            }
        }
    }

    @Command(
            name = "suspend",
            description = {
                "Suspend a key. It can only verify, decrypt and unwrap until it is activated. With --handle, no PIN is needed.",
                "",
                "Example: craton-admin key suspend --token payments signing --reason 'Unexpected signatures'"
            })
    static final class Suspend extends Change {

        @Override
        int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException {

            return change(AdminOperation.KEY_SUSPEND, client, slot, handle, details);
        }
    }

    @Command(
            name = "activate",
            description = {
                "End the suspension of a key, or activate it before its start date.",
                "",
                "Example: craton-admin key activate --token payments signing --reason 'False alarm'"
            })
    static final class Activate extends Change {

        @Override
        int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException {

            return change(AdminOperation.KEY_ACTIVATE, client, slot, handle, details);
        }
    }

    @Command(
            name = "deactivate",
            description = {
                "Deactivate a key permanently. It can still verify, decrypt and unwrap.",
                "",
                "Example: craton-admin key deactivate --token payments signing --reason 'Service retired'"
            })
    static final class Deactivate extends Change {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException {
            confirmation.require(() -> "The key with handle " + handle + " will never sign or encrypt again.");
            return change(AdminOperation.KEY_DEACTIVATE, client, slot, handle, details);
        }
    }

    @Command(
            name = "compromise",
            description = {
                "Mark a key as compromised, permanently. It can still verify, decrypt and unwrap.",
                "",
                "Example: craton-admin key compromise --token payments signing --reason 'Incident 42'"
            })
    static final class Compromise extends Change {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, int slot, String handle, Optional<JsonNode> details) throws CliException {
            confirmation.require(() -> "The key with handle " + handle + " will never sign or encrypt again.");
            return change(AdminOperation.KEY_COMPROMISE, client, slot, handle, details);
        }
    }
}
