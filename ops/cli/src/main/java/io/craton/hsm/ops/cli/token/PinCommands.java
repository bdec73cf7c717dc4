package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.SoPinRequest;
import io.craton.hsm.ops.api.token.TokenApi.UserPinRequest;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.SecretSource;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** PINs of tokens. */
@Command(
        name = "pin",
        description = {
            "Set and reset PINs.",
            "Each token has a user PIN for its keys, and a security officer (SO) PIN that can reset the user PIN."
        },
        subcommands = {
            PinCommands.Reset.class,
            PinCommands.ChangeSo.class,
            PinCommands.SetOwn.class,
            PinCommands.Revoke.class,
            PinCommands.Remove.class
        })
public final class PinCommands {
    private PinCommands() {}

    /** Base class of the commands that set a PIN with the SO PIN. */
    private abstract static class SetPin extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
        private @Nullable String soPinFile;

        @Option(names = "--new-pin-file", paramLabel = "FILE", description = "Read the new PIN" + SecretSource.HELP)
        private @Nullable String newPinFile;

        SetPin(AdminOperation operation) {
            super(operation);
        }

        /** @param done the start of the success message */
        final <Q extends Record> int set(
                Endpoint<Q, Empty> endpoint, BiFunction<Pin, Pin, Q> request, String prompt, String done)
                throws CliException {
            int slot = token.slot(client());
            try (Pin soPin = new Pin(SecretSource.read(soPinFile, "SO PIN", "--so-pin-file"));
                    Pin newPin = new Pin(SecretSource.readNew(newPinFile, prompt, "--new-pin-file"))) {
                String where = token.describe(client());
                return report(
                        client().call(endpoint, request.apply(soPin, newPin), slot), _ -> done + " for " + where + ".");
            }
        }
    }

    @Command(
            name = "reset",
            footer = {"Example:", "  craton-admin pin reset --token payments"})
    static final class Reset extends SetPin {
        Reset() {
            super(AdminOperation.PIN_RESET);
        }

        @Override
        public Integer call() throws CliException {
            return set(TokenApi.RESET_PIN, UserPinRequest::new, "New user PIN", "User PIN set");
        }
    }

    @Command(
            name = "change-so",
            footer = {"Example:", "  craton-admin pin change-so --token payments"})
    static final class ChangeSo extends SetPin {
        ChangeSo() {
            super(AdminOperation.PIN_CHANGE_SO);
        }

        @Override
        public Integer call() throws CliException {
            return set(TokenApi.CHANGE_SO_PIN, SoPinRequest::new, "New SO PIN", "SO PIN changed");
        }
    }

    /** Base class of the commands for the PIN that one application has for an unattended token. */
    private abstract static class OfApplication extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Option(
                names = "--application",
                required = true,
                paramLabel = "NAME",
                description = "A registered application.")
        private String application = "";

        OfApplication(AdminOperation operation) {
            super(operation);
        }

        abstract Response<TokenApi.TokenChanged> change(String name, int slot) throws CliException;

        @Override
        public final Integer call() throws CliException {
            return report(change(application, token.slot(client())), TokenApi.TokenChanged::words);
        }
    }

    @Command(
            name = "set",
            footer = {"Example:", "  craton-admin pin set --token payments --application web"})
    static final class SetOwn extends OfApplication {
        @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the user PIN" + SecretSource.HELP)
        private @Nullable String userPinFile;

        @Option(
                names = "--new-pin-file",
                paramLabel = "FILE",
                description = "Read the application's new PIN" + SecretSource.HELP)
        private @Nullable String newPinFile;

        SetOwn() {
            super(AdminOperation.PIN_SET);
        }

        @Override
        Response<TokenApi.TokenChanged> change(String name, int slot) throws CliException {
            try (Pin userPin = new Pin(SecretSource.read(userPinFile, "User PIN", "--pin-file"));
                    Pin newPin =
                            new Pin(SecretSource.readNew(newPinFile, "New PIN of the application", "--new-pin-file"))) {
                return client().call(
                                UnattendedApi.SET_PIN, new UnattendedApi.NewPinRequest(name, userPin, newPin), slot);
            }
        }
    }

    @Command(
            name = "revoke",
            footer = {"Example:", "  craton-admin pin revoke --token payments --application web"})
    static final class Revoke extends OfApplication {
        Revoke() {
            super(AdminOperation.PIN_REVOKE);
        }

        @Override
        Response<TokenApi.TokenChanged> change(String name, int slot) throws CliException {
            return client().call(UnattendedApi.REVOKE_PIN, new UnattendedApi.ApplicationRequest(name), slot);
        }
    }

    @Command(
            name = "remove",
            footer = {"Example:", "  craton-admin pin remove --token payments --application web"})
    static final class Remove extends OfApplication {
        Remove() {
            super(AdminOperation.PIN_REMOVE);
        }

        @Override
        Response<TokenApi.TokenChanged> change(String name, int slot) throws CliException {
            return client().call(UnattendedApi.REMOVE_PIN, new UnattendedApi.ApplicationRequest(name), slot);
        }
    }
}
