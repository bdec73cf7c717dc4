package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInApi.SignOutRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.SavedSignIn;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Ends the saved sign-in. */
@Command(name = "logout", description = "Sign out on all nodes and delete the saved session.")
public final class LogoutCommand extends AdminCommand {
    @Override
    public Integer call() throws CliException, IOException {
        ConnectionSettings settings = options().connection();
        SavedSignIn saved = options().profile().signIn();
        Optional<String> token = saved.read(settings).map(SavedSignIn.Token::token);
        if (token.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED, "not signed in: no session for these endpoints and this CA in " + saved.file());
        }
        try (Pin secret = new Pin(token.get().toCharArray())) {
            new AdminClient(settings, Optional.empty()).call(SignInApi.END, new SignOutRequest(secret));
        }
        saved.delete();
        note("Signed out.");
        return ExitCode.OK;
    }
}
