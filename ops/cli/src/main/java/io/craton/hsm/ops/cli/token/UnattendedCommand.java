package io.craton.hsm.ops.cli.token;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a token unattended, or attended again. */
@Command(
        name = "unattended",
        description = {
            "Choose whether the cluster can use a token's keys without its PIN.",
            "An unattended token can rotate keys while nobody is logged in, and give each application its"
                    + " own PIN. However, anyone with the cluster key and a disk or backup can read its keys without"
                    + " a PIN. Changing this needs the user PIN.",
            "",
            "Example:",
            "  craton-admin token unattended on --token payments"
        })
final class UnattendedCommand extends AdminCommand {
    @Parameters(paramLabel = "on|off", description = "'off' also removes the PINs of all applications.")
    private String mode = "";

    @Mixin
    private TokenOption token = new TokenOption();

    @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the user PIN" + SecretSource.HELP)
    private @Nullable String userPinFile;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    public Integer call() throws CliException {
        boolean isOn = mode.equals("on");
        if (!isOn && !mode.equals("off")) {
            throw new CliException(ExitCode.USAGE, "specify 'on' or 'off'");
        }
        AdminClient client = client();
        int slot = token.slot(client);
        confirmation.require(
                () -> TokenText.holds(
                                client.call(TokenApi.SHOW, new Empty(), slot).value())
                        + (isOn
                                ? " From now on, the cluster key with a disk or a backup opens its keys without a PIN."
                                : " This removes the PINs of all applications, also revoked ones, and ends their logins."));
        try (Pin userPin = new Pin(SecretSource.read(userPinFile, "User PIN", "--pin-file"))) {
            var request = new UnattendedApi.ModeRequest(isOn, userPin);
            return report(client.call(UnattendedApi.SET_MODE, request, slot), TokenApi.TokenChanged::words);
        }
    }
}
