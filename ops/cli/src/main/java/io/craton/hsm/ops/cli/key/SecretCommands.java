package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores and reads the values of secrets. The key commands do everything else with them. */
@Command(
        name = "secret",
        description = {
            "Store and read versioned secrets, such as passwords.",
            "List them with 'key list --kind data'. Delete them with 'key destroy --secret'."
        },
        subcommands = {SecretCommands.Put.class, SecretCommands.Get.class})
public final class SecretCommands {
    private SecretCommands() {}

    @Command(
            name = "put",
            description = {
                "Store a secret, or a new version of it.",
                "The value is the whole file, including any final newline, up to 544 KiB. The previous"
                        + " version stays readable as NAME.vN.",
                "",
                "Example:",
                "  craton-admin secret put --token payments db-password password.txt"
            })
    static final class Put extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the secret.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "File with the value, or - for standard input.")
        private String file = "";

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, token) -> {
                try (Pin value = KeyImportCommand.content(
                        file,
                        ObjectLimits.MAX_SECRET_BYTES,
                        e -> FileErrors.describeSecret("the secret", Path.of(file), e))) {
                    KeyFiles.Import request = KeyFiles.Import.ofSecret(value, name, current(client, token));
                    return report(client.call(KeyApi.IMPORT, request, token), KeyFiles.Imported::words);
                }
            });
        }

        /** The handle of the current version, so that of two concurrent commands only one succeeds. */
        private @Nullable String current(AdminClient client, TokenTarget token) throws CliException {
            return SelectedKey.secret(client, token, name)
                    .map(SelectedKey::handle)
                    .orElse(null);
        }
    }

    @Command(
            name = "get",
            description = {
                "Print or save the value of a secret. This counts as a key export.",
                "",
                "Example:",
                "  craton-admin secret get --token payments db-password"
            })
    static final class Get extends SelectedKeyCommand.WithPin {
        @Option(names = "--out", paramLabel = "FILE", description = "Write the value to this new file.")
        private @Nullable Path file;

        @Override
        NameKind kind() {
            return NameKind.SECRET;
        }

        @Override
        void check() throws CliException {
            if (file != null) {
                KeyExportCommand.checkNew(file);
            }
        }

        @Override
        int run(SelectedKey key) throws CliException {
            Response<KeyFiles.Exported> read =
                    key.call(KeyApi.EXPORT, new KeyFiles.Export(KeyFiles.Export.RAW, null, null));
            if (file != null) {
                return KeyExportCommand.write(this, read.value(), file);
            }
            if (options().output() != OutputFormat.table) {
                return show(read, _ -> "");
            }
            // The value need not be text, so it bypasses the command's writer.
            byte[] value = Base64.getDecoder().decode(read.value().file());
            System.out.writeBytes(value);
            Arrays.fill(value, (byte) 0);
            return System.out.checkError() ? ExitCode.FAILED : ExitCode.OK;
        }
    }
}
