package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.TemporaryAccess;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The temporary use of keys. The commands of {@code approval} show, approve and end the requests. */
@Command(name = "access", description = "Request temporary use of a key.", subcommands = AccessCommands.Request.class)
public final class AccessCommands {
    private AccessCommands() {}

    @Command(
            name = "request",
            description = {
                "Ask approvers to let an application use a key for a limited time.",
                "The application needs an 'on-approval' grant, or a grant for a key that requires"
                        + " approval. Track the request with 'approval show'.",
                "",
                "Example:",
                "  craton-admin access request --token signing --application ci --key release \\",
                "      --uses 3 --for 1h --reason 'Release 2.4'"
            })
    static final class Request extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(
                names = "--application",
                required = true,
                paramLabel = "NAME",
                description = "The application that will use the key.")
        private String application = "";

        @Option(
                names = "--key",
                required = true,
                paramLabel = "LABEL",
                description = "The key, or LABEL.vN for version N.")
        private String key = "";

        @Option(
                names = "--allow",
                split = ",",
                paramLabel = "OPERATION",
                description = "sign, verify, encrypt or decrypt (default: sign).")
        private List<String> operations = new ArrayList<>();

        @Option(
                names = "--uses",
                paramLabel = "N",
                description = "Maximum number of uses (default: 1, or one per digest).")
        private @Nullable Integer uses;

        @Option(
                names = "--for",
                paramLabel = "PERIOD",
                description = "How long access lasts once approved, at most 24h (default: 1h).")
        private @Nullable String period;

        @Option(
                names = "--digest",
                paramLabel = "HEX",
                description = "Only allow signing the data with this SHA-256 hash. Repeatable.")
        private List<String> digests = new ArrayList<>();

        @Option(
                names = "--mechanism",
                paramLabel = "NAME",
                description =
                        "Only allow this mechanism, such as AES_CBC_PAD (default: signatures and authenticated modes).")
        private @Nullable String mechanism;

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Your explanation for the approvers.")
        private String reason = "";

        @Override
        public Integer call() throws CliException {
            TemporaryAccess wanted = new TemporaryAccess(
                    application,
                    String.join(",", operations),
                    uses,
                    period,
                    String.join(",", digests),
                    mechanism,
                    reason);
            return login.within(
                    client(),
                    (client, token) -> report(
                            client.call(
                                    KeyApi.REQUEST_ACCESS,
                                    wanted,
                                    token,
                                    KeySelector.name(key).text()),
                            it -> "Request " + it.approval() + ": " + it.description() + ". " + it.words()));
        }
    }
}
