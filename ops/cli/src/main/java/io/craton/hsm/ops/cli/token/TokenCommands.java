package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.TokenApi.ForceInitRequest;
import io.craton.hsm.ops.api.token.TokenApi.RenameRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.api.token.TokenApi.UnlockRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Slots and tokens. */
@Command(
        name = "token",
        description = "Manage tokens. A token is a container of keys with its own PINs.",
        subcommands = {
            TokenCommands.List.class,
            TokenCommands.Show.class,
            TokenCreateCommand.class,
            TokenCommands.Rename.class,
            TokenPolicyCommand.class,
            UnattendedCommand.class,
            TokenCommands.ForceInit.class,
            TokenCommands.Unlock.class,
            StatefulSigningCommand.class,
            TokenBackupCommands.Backup.class,
            TokenBackupCommands.Restore.class,
            TokenCommands.Delete.class,
            DeletedTokenCommands.ListDeleted.class,
            DeletedTokenCommands.Undelete.class,
            DeletedTokenCommands.Purge.class
        })
public final class TokenCommands {
    private TokenCommands() {}

    /** The two PINs of a new token. */
    static final class NewPins {
        @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the new SO PIN" + SecretSource.HELP)
        private @Nullable String soPinFile;

        @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the new user PIN" + SecretSource.HELP)
        private @Nullable String userPinFile;

        Pin soPin() throws CliException {
            return new Pin(SecretSource.readNew(soPinFile, "New SO PIN", "--so-pin-file"));
        }

        Pin userPin() throws CliException {
            return new Pin(SecretSource.readNew(userPinFile, "New user PIN", "--pin-file"));
        }
    }

    @Command(name = "list")
    static final class List extends OperationCommand {
        List() {
            super(AdminOperation.TOKEN_LIST);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(TokenApi.LIST, new Empty()), TokenText::table);
        }
    }

    /** A command for one token. */
    private abstract static class OfToken extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        abstract int call(AdminClient client, int slot) throws CliException;

        @Override
        public final Integer call() throws CliException {
            AdminClient client = client();
            return call(client, token.slot(client));
        }

        final String describe(AdminClient client) throws CliException {
            return token.describe(client);
        }

        static SlotView existing(AdminClient client, int slot) throws CliException {
            SlotView found = client.call(TokenApi.SHOW, new Empty(), slot).value();
            if (!found.hasToken()) {
                throw new CliException(ExitCode.FAILED, "slot " + slot + " has no token");
            }
            return found;
        }

        static String serialOf(SlotView existing) {
            return Objects.requireNonNull(
                    Objects.requireNonNull(existing.token()).serial());
        }
    }

    @Command(
            name = "show",
            description = {
                "Show a token's contents, PIN status and applications.",
                "",
                "Example:",
                "  craton-admin token show --token payments"
            })
    static final class Show extends OfToken {
        @Override
        int call(AdminClient client, int slot) throws CliException {
            return show(client.call(TokenApi.SHOW, new Empty(), slot), TokenText::details);
        }
    }

    @Command(
            name = "rename",
            description = {
                "Rename a token.",
                "Keys, PINs, sessions and grants stay. You must update applications that select the token"
                        + " by label.",
                "",
                "Example:",
                "  craton-admin token rename --token payments --label billing"
            })
    static final class Rename extends OfToken {
        @Option(names = "--label", required = true, paramLabel = "LABEL", description = "New label, at most 32 bytes.")
        private String label = "";

        @Override
        int call(AdminClient client, int slot) throws CliException {
            return report(client.call(TokenApi.RENAME, new RenameRequest(label), slot), TokenChanged::words);
        }
    }

    @Command(
            name = "force-init",
            description = {
                "Erase a token whose SO PIN is lost, and set new PINs.",
                "This destroys all its keys. The label and grants stay. After another operator approves,"
                        + " run the command again with the same PINs.",
                "",
                "Example:",
                "  craton-admin token force-init --token payments"
            })
    static final class ForceInit extends OfToken {
        @Mixin
        private NewPins pins = new NewPins();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int call(AdminClient client, int slot) throws CliException {
            SlotView found = existing(client, slot);
            confirmation.require(() -> TokenText.holds(found) + " This destroys all its objects and replaces both PINs."
                    + TokenText.lossInDevice(found));
            try (Pin soPin = pins.soPin();
                    Pin userPin = pins.userPin()) {
                var request = new ForceInitRequest(serialOf(found), soPin, userPin);
                return report(client.call(TokenApi.FORCE_INIT, request, slot), TokenChanged::words);
            }
        }
    }

    @Command(
            name = "unlock",
            description = {
                "Unlock a PIN after too many wrong attempts. The PIN does not change.",
                "",
                "Example:",
                "  craton-admin token unlock --token payments --pin user"
            })
    static final class Unlock extends OfToken {
        @Option(
                names = "--pin",
                required = true,
                paramLabel = "user|security-officer",
                description = "Which PIN to unlock. 'user' includes the applications' own PINs.")
        private String pin = "";

        @Override
        int call(AdminClient client, int slot) throws CliException {
            SlotView.Token token =
                    client.call(TokenApi.SHOW, new Empty(), slot).value().token();
            String revoked = token != null && pin.equals("user") ? TokenText.stillRevoked(token.applicationPins()) : "";
            String where = describe(client);
            return report(
                    client.call(TokenApi.UNLOCK_PIN, new UnlockRequest(pin), slot),
                    _ -> "The " + pin + " PIN of " + where + " is unlocked." + revoked);
        }
    }

    @Command(
            name = "delete",
            description = {
                "Delete a token with all its keys.",
                "This needs another operator's approval, but no PIN. 'token undelete' brings it back for seven days, unless its policy"
                        + " says otherwise. Then it is erased, with its keys in a hardware device unless they were adopted.",
                "",
                "Example:",
                "  craton-admin token delete --token payments"
            })
    static final class Delete extends OfToken {
        @Option(
                names = "--serial",
                paramLabel = "SERIAL",
                description = "Delete the token only if it has this serial number. Implies --yes.")
        private @Nullable String serial;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int call(AdminClient client, int slot) throws CliException {
            String confirmed = serial;
            if (confirmed == null) {
                SlotView found = existing(client, slot);
                var grants = Objects.requireNonNull(found.token()).grants().named();
                confirmation.require(() -> TokenText.holds(found) + " This deletes it"
                        + (grants.isEmpty() ? ". " : ", and removes the grants of " + String.join(" ", grants) + ". ")
                        + Objects.requireNonNull(found.token()).policy().undoingInWords()
                        + TokenText.lossInDevice(found));
                confirmed = serialOf(found);
            }
            String where = describe(client);
            return report(
                    client.call(TokenApi.DESTROY, new BlankRequest(confirmed), slot),
                    _ -> "Deleted " + where + " and the grants for it.");
        }
    }
}
