package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import picocli.CommandLine.Mixin;

/** A command for one key of a token. */
abstract class SelectedKeyCommand extends AdminCommand {
    @Mixin
    private KeySelection key = new KeySelection();

    /** A command that needs the user PIN. */
    abstract static class WithPin extends SelectedKeyCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Override
        final TokenLogin login() {
            return login;
        }
    }

    /** A command that also works on public objects without the PIN. */
    abstract static class OrPublic extends SelectedKeyCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Override
        final TokenLogin login() {
            return login;
        }
    }

    abstract TokenLogin login();

    /** What the name means. */
    NameKind kind() {
        return NameKind.KEY;
    }

    /** Checks the options before the PIN is asked for. */
    void check() throws CliException {}

    final KeySelection selection() {
        return key;
    }

    abstract int run(SelectedKey selected) throws CliException;

    @Override
    public final Integer call() throws CliException {
        key.check();
        check();
        return login().within(client(), (client, token) -> run(key.find(client, token, kind())));
    }
}
