package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.join.JoinServer;
import io.craton.hsm.ops.setup.join.JoinTokens;
import io.craton.hsm.ops.setup.join.LocalOperator;
import io.craton.hsm.ops.setup.join.TokenRecord;
import io.craton.hsm.ops.setup.join.TokenRecord.Claim;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code join-token} and its subcommands. */
@Command(
        name = "join-token",
        description = {
            "Manage join tokens, the one-time secrets that let a machine join.",
            "Run this on the first node, which has the CAs' private keys."
        },
        footer = {"%nExample:", "  sudo craton-hsm join-token create"},
        subcommands = {
            JoinTokenCommands.Create.class,
            JoinTokenCommands.ListAll.class,
            JoinTokenCommands.Revoke.class,
            JoinTokenCommands.Listen.class
        })
public final class JoinTokenCommands {
    private JoinTokenCommands() {}

    @Command(
            name = "create",
            description = "Create a join token for one machine, and listen for it on port 7109.",
            footer = {
                "%nExamples:",
                "  sudo craton-hsm join-token create --minutes 10",
                "  sudo craton-hsm join-token create --token-only |",
                "      ssh root@192.0.2.12 craton-hsm join 192.0.2.11"
            })
    static final class Create extends GuidedCommand {
        @Option(
                names = "--minutes",
                paramLabel = "N",
                description = "How long it is valid (default: ${DEFAULT-VALUE}, at most 1440).")
        private int minutes = Invitation.DEFAULT_MINUTES;

        @Option(names = "--token-only", description = "Print only the join token.")
        private boolean tokenOnly;

        @Override
        void checkArguments() {
            if (minutes < 1 || minutes > JoinTokens.MAX_LIFETIME.toMinutes()) {
                throw usage("--minutes must be between 1 and " + JoinTokens.MAX_LIFETIME.toMinutes());
            }
        }

        @Override
        int run(Installation installation) throws InterruptedException {
            Invitation invitation = Invitation.open(installation, Duration.ofMinutes(minutes));
            print(tokenOnly ? invitation.token().text() : invitation.text());
            return ExitCode.OK;
        }
    }

    @Command(name = "list", description = "List valid and recent join tokens, without their secrets.")
    static final class ListAll extends GuidedCommand {
        @Override
        int run(Installation installation) {
            List<TokenRecord> tokens = Invitation.tokens(installation).list();
            TextTable table = new TextTable("ID", "STATE", "EXPIRES", "NODE", "HOST");
            Instant now = Instant.now();
            for (TokenRecord token : tokens) {
                Optional<Claim> claim = Optional.ofNullable(token.claim());
                table.row(
                        token.id(),
                        token.describe(now),
                        token.openAt(now) ? token.expires().toString() : "",
                        claim.map(Claim::name).orElse(""),
                        claim.map(Claim::host).orElse(""));
            }
            print(tokens.isEmpty() ? "There are no join tokens." : table.toString());
            return ExitCode.OK;
        }
    }

    @Command(
            name = "revoke",
            description = {
                "Revoke a join token.",
                "If a machine has not finished joining with it, its certificate is revoked too."
            })
    static final class Revoke extends GuidedCommand {
        @Parameters(paramLabel = "ID", description = "The ID, as shown by 'craton-hsm join-token list'.")
        private String id = "";

        @Override
        int run(Installation installation) {
            Optional<Claim> claim = Invitation.tokens(installation).revoke(id);
            print("Revoked join token " + id + ".");
            claim.ifPresent(machine -> print("""
                    Revoked the certificate of %s. Copy /etc/craton-hsm/ca.crl to the other nodes.
                    %s may have the cluster key. Unless you trust that machine, replace the key
                    ("craton-admin cluster key begin").
                    """.formatted(machine.name(), machine.host())));
            return ExitCode.OK;
        }
    }

    @Command(name = "listen", description = "Accept joining machines. 'join-token create' starts this for you.")
    static final class Listen extends GuidedCommand {
        @Override
        int run(Installation installation) throws InterruptedException {
            InetSocketAddress address = Invitation.listenAddress(installation);
            try (JoinServer server = new JoinServer(
                    installation,
                    address,
                    LocalOperator.asClusterAdmin(installation),
                    InstantSource.system(),
                    this::log)) {
                log("listening on " + address.getHostString() + ":" + server.port());
                server.run();
            }
            log("stopped, because no join token is open");
            return ExitCode.OK;
        }

        /** The journal adds the time itself. */
        private void log(String line) {
            print(System.getenv("JOURNAL_STREAM") == null ? Instant.now() + " " + line : line);
        }
    }
}
