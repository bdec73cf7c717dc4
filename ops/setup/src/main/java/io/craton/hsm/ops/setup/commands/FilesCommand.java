package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Layout;
import io.craton.hsm.ops.setup.cluster.NewNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that works on the files of a cluster, in a {@link Home} or in the {@link Installation} on this machine. */
abstract class FilesCommand implements Callable<Integer> {
    private static final int MAX_DAYS = 3650;

    /** The limit of X.520 for a common name or an organisational unit. */
    private static final int MAX_NAME_LENGTH = 64;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--home",
            paramLabel = "DIRECTORY",
            description = "The directory that init created (default: $CRATON_HOME, or else /etc/craton-hsm).")
    private @Nullable Path home;

    @Option(names = "--instance", paramLabel = "NAME", description = "Use the node of craton-hsm@NAME.service.")
    private @Nullable String instance;

    abstract void run() throws CliException, InterruptedException;

    @Override
    public final Integer call() throws CliException, InterruptedException {
        run();
        return ExitCode.OK;
    }

    final Optional<Home> home() {
        if (home != null && instance != null) {
            throw usage("--home and --instance cannot be combined");
        }
        return Optional.ofNullable(home)
                .or(() -> Optional.ofNullable(System.getenv("CRATON_HOME"))
                        .filter(variable -> instance == null && !variable.isEmpty())
                        .map(Path::of))
                .map(directory -> new Home(directory.toAbsolutePath()));
    }

    final Home requireHome() {
        return home().orElseThrow(() -> usage("specify a directory for the cluster's files with --home"));
    }

    final Cluster open() {
        return Cluster.open(home().<Layout>map(found -> found).orElseGet(() -> Installation.system(instance)));
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    final void print(String text) {
        spec().commandLine().getOut().println(text.stripTrailing());
        spec().commandLine().getOut().flush();
    }

    final ParameterException usage(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    /** How the user calls this program. */
    final String program() {
        return spec().root().name();
    }

    /** @param whose for the error message, such as "an operator" */
    final void checkName(String name, String whose) {
        if (!name.matches("[0-9A-Za-z_][0-9A-Za-z._-]*")) {
            throw usage("'" + name + "' is not a valid name for " + whose
                    + ": use letters, digits, dots, hyphens and underscores, and do not start with a dot or hyphen");
        }
        if (name.length() > MAX_NAME_LENGTH) {
            throw usage("the name of " + whose + " must not be longer than " + MAX_NAME_LENGTH + " characters");
        }
    }

    /** The value of a {@code --days} option. */
    final Duration lifetime(@Nullable Integer days, Duration otherwise) {
        if (days != null && (days < 1 || days > MAX_DAYS)) {
            throw usage("--days must be between 1 and " + MAX_DAYS);
        }
        return days == null ? otherwise : Duration.ofDays(days);
    }

    static LocalDate date(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    /** Says how the changed files of all nodes take effect. */
    final void printDelivery(Cluster cluster) {
        printDelivery(cluster, cluster.layout().nodes());
    }

    final void printDelivery(Cluster cluster, List<String> nodes) {
        Layout layout = cluster.layout();
        StringBuilder portable = new StringBuilder();
        StringBuilder inPlace = new StringBuilder();
        for (String node : nodes) {
            Path directory = layout.nodeDirectory(node);
            String host = cluster.node(node).self().host();
            if (cluster.isDemo() || !directory.startsWith(layout.secrets())) {
                continue;
            }
            (NewNodes.isPortable(directory) ? portable : inPlace).append("  " + host + ": " + directory + "\n");
        }
        if (cluster.isDemo()
                || nodes.stream().anyMatch(n -> !layout.nodeDirectory(n).startsWith(layout.secrets()))) {
            print("Nodes on this machine apply this within seconds.");
        }
        if (!portable.isEmpty()) {
            print("To apply this on other machines, copy these directories there:\n" + portable
                    + "On each machine, run \"sudo craton-hsm install DIRECTORY\" and delete the copy."
                    + " No restart is needed.");
        }
        if (!inPlace.isEmpty()) {
            print("To apply this, copy ca/ca.pem, ca/ca.crl and operators/operators.crl"
                    + " to each machine, with node.pem and node.key from its directory:\n" + inPlace);
        }
    }
}
