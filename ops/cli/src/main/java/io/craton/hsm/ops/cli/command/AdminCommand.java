package io.craton.hsm.ops.cli.command;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.SavedSignIn;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base class of all commands: creates API clients from the options and prints results. */
public abstract class AdminCommand implements Callable<Integer> {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private volatile long progressNanos = System.nanoTime();

    public final GlobalOptions options() {
        return (GlobalOptions) spec.root().userObject();
    }

    public final AdminClient client() throws CliException {
        return client(options().connection());
    }

    /** One client per configured endpoint, for commands that address every node. */
    public final List<AdminClient> clients() throws CliException {
        ConnectionSettings all = options().connection();
        List<AdminClient> clients = new ArrayList<>();
        for (String endpoint : all.endpoints()) {
            clients.add(client(all.only(endpoint)));
        }
        return clients;
    }

    /** The saved sign-in. One that was made with a certificate is used only with a certificate, and vice versa. */
    public final Optional<String> signInToken(ConnectionSettings settings) throws CliException {
        return options()
                .profile()
                .signIn()
                .read(settings)
                .filter(saved -> saved.withCertificate() == settings.key().isPresent())
                .map(SavedSignIn.Token::token);
    }

    private AdminClient client(ConnectionSettings settings) throws CliException {
        Optional<String> token = signInToken(settings);
        if (settings.key().isEmpty() && token.isEmpty()) {
            throw new CliException(
                    ExitCode.DENIED,
                    "not signed in" + (options().profile().signIn().exists() ? " with these endpoints and this CA" : "")
                            + ": run 'craton-admin login' with --name NAME, --device-code or a certificate, or specify another --profile");
        }
        return new AdminClient(settings, token);
    }

    /** Prints a {@link Response}, record or map as JSON or YAML, or {@code table} in the table format. */
    public final void print(Object document, Supplier<String> table) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                switch (options().output()) {
                    case table -> table.get();
                    case json, yaml -> options().output().text(document);
                });
        out.flush();
    }

    public final PagedOutput pagedOutput(OutputFormat format) {
        return new PagedOutput(spec.commandLine().getOut(), format);
    }

    /** Prints the response, or {@code text} of it in the table format, and returns the exit code. */
    public final <R> int show(Response<R> response, Function<R, String> text) {
        print(response, () -> text.apply(response.value()));
        return ExitCode.OK;
    }

    /** As {@link #show}, for one sentence. */
    public final <R> int report(Response<R> response, Function<R, String> sentence) {
        return done(response, sentence.apply(response.value()));
    }

    /** Prints a line of ASCII without copying it into a string, and wipes it. Returns the exit code. */
    public final int printSecret(byte[] line) {
        PrintWriter out = spec.commandLine().getOut();
        for (byte character : line) {
            out.write(character);
        }
        Arrays.fill(line, (byte) 0);
        out.println();
        return out.checkError() ? ExitCode.FAILED : ExitCode.OK;
    }

    /** Reports a successful change and returns the exit code. */
    public final int done(Object document, String sentence) {
        print(document, () -> PlainText.of(sentence) + System.lineSeparator());
        return ExitCode.OK;
    }

    /** Prints a progress message, but only if standard error is a terminal. */
    public final void progress(String sentence) {
        if (isTerminal()) {
            note(sentence);
        }
    }

    /** As {@link #progress}, for one of many steps: at most every two seconds. */
    public final void step(String sentence) {
        if (System.nanoTime() - progressNanos >= PROGRESS_INTERVAL.toNanos()) {
            progressNanos = System.nanoTime();
            progress(sentence);
        }
    }

    /** Makes a request that can take minutes. Meanwhile, another thread prints {@code status} as its {@link #progress}. */
    public final <T> T withProgress(AdminClient.Attempt<T> request, AdminClient.Attempt<String> status)
            throws CliException {
        if (!isTerminal()) {
            return request.make();
        }
        Thread poller = Thread.ofPlatform().daemon().start(() -> {
            LockSupport.parkNanos(PROGRESS_INTERVAL.toNanos());
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    note(status.make() + "...");
                } catch (CliException e) {
                    // The request itself reports a failure.
                    note("Waiting for the node...");
                }
                LockSupport.parkNanos(PROGRESS_INTERVAL.toNanos());
            }
        });
        try {
            return request.make();
        } finally {
            poller.interrupt();
        }
    }

    public final void note(String sentence) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(PlainText.of(sentence));
        err.flush();
    }

    private static boolean isTerminal() {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException e) {
            return false;
        }
    }

    /** URL-encodes a path segment or query value. */
    public static String encoded(String text) {
        return PercentEncoding.encode(text);
    }
}
