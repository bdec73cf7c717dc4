package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.limit.StatefulSigning;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code token stateful-signing}. */
@Command(
        name = "stateful-signing",
        description = {
            "Allow or forbid signing with a token's HSS and XMSS keys (default: off).",
            "",
            StatefulSigning.RISK,
            "",
            "Example:",
            "  craton-admin token stateful-signing on --token firmware"
        })
final class StatefulSigningCommand extends AdminCommand {
    @Parameters(arity = "0..1", paramLabel = "on|off", description = "The new setting (default: only show it).")
    private @Nullable String setting;

    @Mixin
    private TokenOption token = new TokenOption();

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    public Integer call() throws CliException {
        boolean isOn = "on".equals(setting);
        if (setting != null && !isOn && !setting.equals("off")) {
            throw new CliException(ExitCode.USAGE, "expected 'on' or 'off'");
        }
        AdminClient client = client();
        int slot = token.slot(client);
        if (isOn) {
            confirmation.require(() -> "This allows signing with the HSS and XMSS keys of " + token.describe(client)
                    + ". " + StatefulSigning.RISK);
        }
        return report(
                setting == null
                        ? client.call(TokenApi.STATEFUL_SIGNING, new Empty(), slot)
                        : client.call(
                                TokenApi.SET_STATEFUL_SIGNING, new TokenApi.StatefulSigningRequest(isOn, isOn), slot),
                it -> it.words() + (isOn ? " " + StatefulSigning.RISK : ""));
    }
}
