package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.files.DirectoryLock;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.JoinServer;
import io.craton.hsm.ops.setup.join.JoinToken;
import io.craton.hsm.ops.setup.join.Joiner;
import java.io.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code join}: adds this machine to a cluster. Every step checks whether it is done, so the command can resume. */
@Command(
        name = "join",
        description = {
            "Add this machine to a cluster, as a new node.",
            "You need a join token from the first node. The command fetches the configuration and the"
                    + " cluster key, and starts the node. If it is interrupted, run it again."
        },
        footer = {
            "%nExamples:",
            "  sudo craton-hsm join 192.0.2.11      # asks for the join token",
            "  sudo craton-hsm join 192.0.2.11 --join-token-file FILE",
            "%nExit codes: 0 done; 1 failed; 2 usage error; 4 start the node, then repeat."
        })
public final class JoinCommand extends GuidedCommand {
    private static final int MAX_INPUT_CHARS = 1024;

    @Parameters(index = "0", paramLabel = "HOST", description = "The machine that created the join token.")
    private String inviter = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TOKEN",
            description = "The join token. Omit it to enter it safely: other users can see arguments, and sudo"
                    + " logs them.")
    private @Nullable String token;

    @Option(names = "--join-token-file", paramLabel = "FILE", description = "Read the join token from this file.")
    private @Nullable Path tokenFile;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Override
    void checkArguments() {
        options.check(this);
        if (inviter.startsWith("craton1-") || !Node.isHost(inviter)) {
            throw usage("the first argument must be the IPv4 address or DNS name of the first node");
        }
        if (token != null && tokenFile != null) {
            throw usage("specify TOKEN or --join-token-file, not both");
        }
    }

    @Override
    int run(Installation installation) throws InterruptedException {
        installation.conf().ifPresent(conf -> requireUnfinished(installation, conf));
        JoinToken parsed = JoinToken.parse(readToken());
        InetAddress address = Addresses.resolve(inviter);
        SafeFiles.directory(installation.configuration(), FileAccess.PUBLIC);
        try (DirectoryLock _ = DirectoryLock.take(installation.configuration())) {
            Optional<NodeConf> present = installation.conf();
            if (present.isEmpty() || !Joiner.isUnfinished(installation)) {
                installation.requireUnused();
            }
            present.map(NodeConf::self).ifPresent(options::requireSame);
            Joiner joiner = new Joiner(installation, new InetSocketAddress(address, JoinServer.PORT), parsed);
            if (present.isEmpty()) {
                install(installation, joiner, address);
            }
            LocalNode node = new LocalNode(installation, this::progress);
            if (!node.start(present.isPresent())) {
                return ExitCode.UNAVAILABLE;
            }
            finish(installation, installation.conf().orElseThrow(), joiner, node);
            return ExitCode.OK;
        }
    }

    /** Nobody should be asked for a token that cannot be used. */
    private static void requireUnfinished(Installation installation, NodeConf conf) {
        if (!Joiner.isUnfinished(installation)) {
            throw new SetupException("this machine is already configured as "
                    + conf.self().name() + " of the cluster " + conf.clusterName() + "; see \"craton-hsm status\"");
        }
    }

    private String readToken() {
        if (token != null) {
            return token;
        }
        if (tokenFile != null) {
            try {
                return TextInput.read(tokenFile, MAX_INPUT_CHARS);
            } catch (IOException e) {
                throw new SetupException("cannot read " + FileErrors.describeSecret("--join-token-file", tokenFile, e));
            }
        }
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            char[] typed = console.readPassword("Join token: ");
            return typed == null ? "" : new String(typed);
        }
        try {
            return new String(TextInput.standardInput().line(MAX_INPUT_CHARS));
        } catch (IOException e) {
            throw new SetupException("cannot read the token from standard input: " + e.getMessage(), e);
        }
    }

    /** Everything that can be checked here is checked before the token is used. */
    private void install(Installation installation, Joiner joiner, InetAddress address) throws InterruptedException {
        if (Files.exists(installation.secrets())) {
            throw new SetupException(installation.secrets() + " contains the CAs of a cluster; move it away to join");
        }
        Addresses addresses = Addresses.ofThisMachine();
        String host =
                options.host().map(addresses::check).orElseGet(() -> addresses.choose(Addresses.sourceFor(address)));
        addresses.requireFreePorts(host);
        var adjustment = KeyCredential.ifChosen(options, installation, false);
        progress("Asking " + inviter + " for the certificate and configuration of a node at " + host + "...");
        retry().until(Retry.REMOTE, () -> joiner.install(options.name().orElse(""), host, adjustment));
    }

    private void finish(Installation installation, NodeConf conf, Joiner joiner, LocalNode node)
            throws InterruptedException {
        Member self = conf.self();
        retry().until(Retry.LOCAL, node::untilStarted);
        progress("Adding " + self.name() + " to the cluster " + conf.clusterName() + "...");
        becomeMember(joiner, node, self, retry());
        print(Summary.ofJoin(installation, conf));
        joiner.finish();
    }

    /**
     * Only the cluster knows whether an earlier attempt succeeded: a leader also sends data to a node that it rejects
     * afterwards. So this asks until the cluster confirms it, or until the node serves, because the listener ends with
     * its last token.
     */
    static void becomeMember(Joiner joiner, LocalNode node, Member self, Retry retry) throws InterruptedException {
        retry.until(Retry.REMOTE, () -> node.untilServing().flatMap(_ -> add(joiner, self, retry)));
        retry.until(Retry.LOCAL, node::untilServing);
    }

    private static Optional<String> add(Joiner joiner, Member self, Retry retry) {
        try {
            return joiner.add();
        } catch (SetupException e) {
            retry.progress()
                    .accept("An operator can also add the node, after which this command can finish:\n"
                            + "  craton-admin node add %s --host %s --raft-port %s --actor-port %s"
                                    .formatted(self.name(), self.host(), self.raftPort(), self.actorPort()));
            throw e;
        }
    }

    private Retry retry() {
        return new Retry(options.timeout(), this::progress);
    }
}
