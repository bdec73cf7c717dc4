package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.Profiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.Operators;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.files.DirectoryLock;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.LocalOperator;
import io.craton.hsm.ops.setup.pki.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setup}: the first node of a new cluster. Every step checks whether it is done, so the command can resume. */
@Command(
        name = "setup",
        description = {
            "Create a new cluster, with this machine as its first node.",
            "The command creates the certificates, the cluster key and a first token, and starts the node."
                    + " It prints a join token for the next machine. If it is interrupted, run it again."
        },
        footer = {
            "%nExamples:",
            "  sudo craton-hsm setup",
            "  sudo craton-hsm setup --host hsm1.example.org --cluster prod",
            "%nExit codes: 0 done; 1 failed; 2 usage error; 4 start the node, then repeat."
        })
public final class SetupCommand extends GuidedCommand {
    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private KeyProtectionChoice protection = new KeyProtectionChoice();

    @Mixin
    private ProfileOption profile = new ProfileOption();

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name (default: a random one).")
    private @Nullable String cluster;

    @Option(names = "--token", paramLabel = "LABEL", description = "The label of the token (default: first).")
    private @Nullable String label;

    @Option(names = "--no-join-token", description = "Do not create a join token.")
    private boolean noJoinToken;

    @Override
    void checkArguments() {
        options.check(this);
        protection.check(this, options);
        if (cluster != null && !Node.isName(cluster)) {
            throw usage("--cluster must have 1 to 32 lower-case letters, digits and hyphens");
        }
        if (label != null && (label.isBlank() || label.getBytes(UTF_8).length > TokenLimits.MAX_LABEL_BYTES)) {
            throw usage("--token must have 1 to " + TokenLimits.MAX_LABEL_BYTES + " bytes");
        }
    }

    @Override
    int run(Installation installation) throws InterruptedException {
        SafeFiles.directory(installation.configuration(), FileAccess.PUBLIC);
        try (DirectoryLock _ = DirectoryLock.take(installation.configuration())) {
            Optional<NodeConf> present = installation.conf();
            present.ifPresent(this::requireSame);
            present.ifPresentOrElse(profile::resume, profile::apply);
            if (present.isPresent() && !Files.exists(unfinished(installation))) {
                return reportExisting(installation, present.get());
            }
            if (present.isEmpty()) {
                createFiles(installation);
            }
            LocalNode node = new LocalNode(installation, this::progress);
            if (!node.start(present.isPresent())) {
                return ExitCode.UNAVAILABLE;
            }
            finish(installation, node);
            return ExitCode.OK;
        }
    }

    /** It exists while the setup is incomplete, and contains the label of the token. */
    private static Path unfinished(Installation installation) {
        return installation.configuration().resolve("unfinished-setup");
    }

    private void requireSame(NodeConf conf) {
        options.requireSame(conf.self());
        if (cluster != null && !cluster.equals(conf.clusterName())) {
            throw new SetupException("this machine already belongs to the cluster " + conf.clusterName());
        }
    }

    private int reportExisting(Installation installation, NodeConf conf) {
        String node = "node " + conf.self().name() + " of the cluster " + conf.clusterName();
        if (!Files.isDirectory(installation.secrets())) {
            throw new SetupException("this machine is already configured as " + node);
        }
        print("This machine is already set up as " + node + ". Nothing was changed.");
        return ExitCode.OK;
    }

    private void createFiles(Installation installation) {
        installation.requireUnused();
        Addresses addresses = Addresses.ofThisMachine();
        String host = options.host()
                .map(addresses::check)
                .orElseGet(() -> addresses.choose(Addresses.sourceFor(Addresses.ANYWHERE)));
        addresses.requireFreePorts(host);
        var adjustment = options.keyCredential()
                ? KeyCredential.ifChosen(options, installation, true)
                : protection.choose(installation);
        Node node = new Node(options.name().orElse("n1"), host, Ports.STANDARD);
        progress("Creating the keys, certificates and configuration of " + node.name() + " at " + host + "...");
        SafeFiles.write(unfinished(installation), label == null ? "first" : label, FileAccess.PRIVATE);
        NewCluster.onThisMachine(installation, cluster == null ? NewCluster.randomName() : cluster, node, adjustment);
    }

    private void finish(Installation installation, LocalNode node) throws InterruptedException {
        Retry retry = new Retry(options.timeout(), this::progress);
        retry.until(Retry.LOCAL, node::untilServing);
        protection.apply(installation, retry, this::progress);
        progress("Creating the token...");
        FirstToken token = new FirstToken(installation);
        String chosen = label == null ? SafeFiles.readText(unfinished(installation)) : label;
        retry.until(Retry.REMOTE, () -> token.initialise(chosen));
        saveProfile(Profiles.DEFAULT, LocalOperator.asClusterAdmin(installation));
        Operators.FIRST.forEach(
                operator -> saveProfile(operator.name(), new LocalOperator(installation, operator.name())));
        introduceOperators(installation);
        NodeConf conf = installation.conf().orElseThrow();
        print(Summary.ofSetup(installation, conf, token));
        SafeFiles.delete(Operators.breakGlassFile(installation));
        SafeFiles.delete(unfinished(installation));
        invite(installation, conf.self());
    }

    /** The cluster warns of the expiry only of certificates that have been used. */
    private void introduceOperators(Installation installation) {
        for (Subject operator : Operators.FIRST) {
            try {
                new LocalOperator(installation, operator.name()).read(SignInApi.SHOW);
            } catch (SetupException e) {
                progress("No alert watches the certificate of " + operator.name() + " until it is used: "
                        + e.getMessage());
            }
        }
    }

    private void saveProfile(String name, LocalOperator api) {
        Profiles profiles = new Profiles(ConnectionSettings.defaultFile(System.getenv()));
        String advice = " To use this cluster, see \"craton-admin login --help\".";
        try {
            if (!api.client().saveAs(profiles.named(name))) {
                progress("Your profile " + name + " is for another cluster or operator, and was kept." + advice);
            } else if (name.equals(Profiles.DEFAULT)
                    && !profiles.current().name().equals(name)) {
                progress(
                        "Your current profile was kept. To use this cluster, run \"craton-admin profile use default\".");
            }
        } catch (CliException | IOException | SetupException e) {
            progress("The profile " + name + " could not be saved (" + e + ")." + advice);
        }
    }

    private void invite(Installation installation, Member self) throws InterruptedException {
        if (Node.isLocal(self.host())) {
            print("\nThe node listens on the loopback address only. Other machines cannot use or join it.");
        } else if (noJoinToken) {
            print("\nTo add a node, run \"sudo craton-hsm join-token create\".");
        } else {
            print("\n"
                    + Invitation.open(installation, Duration.ofMinutes(Invitation.DEFAULT_MINUTES))
                            .text());
        }
    }
}
