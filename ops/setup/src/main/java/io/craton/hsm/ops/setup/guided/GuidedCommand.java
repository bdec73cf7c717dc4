package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that root runs for the node of {@code craton-hsm.service}. */
abstract class GuidedCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    /** @throws ParameterException if the command line is invalid */
    void checkArguments() {}

    /** Returns the exit code. */
    abstract int run(Installation installation) throws InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        checkArguments();
        Installation installation = Installation.system(null);
        if (installation.user() == null) {
            throw new SetupException("the user " + Installation.SERVICE_USER
                    + " does not exist; install the package craton-hsm-node first");
        }
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            throw new SetupException("run this command as root, for example with sudo");
        }
        return run(installation);
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }

    /** A result, on standard output. */
    final void print(String text) {
        write(commandLine().getOut(), text);
    }

    /** What the command is doing, on standard error. */
    final void progress(String text) {
        write(commandLine().getErr(), text);
    }

    private static void write(PrintWriter writer, String text) {
        writer.println(text.stripTrailing());
        writer.flush();
    }

    final ParameterException usage(String message) {
        return new ParameterException(commandLine(), message);
    }
}
