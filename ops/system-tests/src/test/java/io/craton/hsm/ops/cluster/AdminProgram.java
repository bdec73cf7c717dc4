package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import picocli.CommandLine;

/**
 * Runs craton-admin in this process, to avoid starting a JVM for every command. Not thread-safe.
 *
 * @param settings its settings file
 */
public record AdminProgram(Path settings) {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    private static final Pattern REQUEST = Pattern.compile("Request (\\p{XDigit}+):");

    /** A command's exit code, standard output and standard error. */
    public record Ended(int exitCode, String out, String err) {}

    /** The demo operator, configured with all nodes of a cluster, n1 first. */
    public static AdminProgram demo(TestCluster cluster, Path directory) {
        Path home = cluster.home();
        Stream<String> endpoints = cluster.nodes().stream().map(node -> "endpoint = " + ApiClient.url(home, node));
        Stream<String> files = Stream.of(
                "ca = " + home.resolve("ca/ca.pem"),
                "certificate = " + home.resolve("operators/demo.pem"),
                "private-key = " + home.resolve("operators/demo.key"));
        try {
            return new AdminProgram(Files.write(
                    directory.resolve("admin.conf"),
                    Stream.concat(endpoints, files).toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Splits a command like a shell and runs it. Quotes are supported only around whole words. */
    public Ended run(String command) {
        List<String> words = new ArrayList<>();
        WORD.matcher(command)
                .results()
                .forEach(word -> words.add(word.group(1) == null ? word.group(2) : word.group(1)));
        words.add("--config");
        words.add(settings.toString());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line = AdminCli.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        int exitCode = line.execute(words.toArray(String[]::new));
        return new Ended(exitCode, out.toString(), err.toString());
    }

    /** Runs a command that must succeed. */
    public String done(String command) {
        Ended ended = run(command);
        assertThat(ended.exitCode()).as("%s: %s", command, ended.err()).isZero();
        return ended.out();
    }

    /** For commands that are safe to repeat. A busy machine can take longer to check a password than they wait. */
    public void doneWhenAvailable(String command) {
        doneWhenAvailable(command, () -> run(command));
    }

    private static void doneWhenAvailable(String command, Callable<Ended> attempt) {
        Ended ended = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .until(attempt, result -> result.exitCode() != ExitCode.UNAVAILABLE);
        assertThat(ended.exitCode())
                .as("%s: %s%s", command, ended.out(), ended.err())
                .isZero();
    }

    /** Runs a command. If it needs approval, a second security officer gives it, and the command is repeated if necessary. */
    public Ended runApproved(TestCluster cluster, String command) {
        Ended requested = run(command);
        if (requested.exitCode() != ExitCode.APPROVAL_PENDING) {
            return requested;
        }
        Ended approved = approve(cluster, requested.err());
        return requested.err().contains("repeat exactly the same request") ? run(command) : approved;
    }

    /** As {@link #doneWhenAvailable}, for a command that needs approval. */
    public void doneApproved(TestCluster cluster, String command) {
        doneWhenAvailable(command, () -> runApproved(cluster, command));
    }

    /** Approves the request that {@code message} names, as a second security officer. */
    public Ended approve(TestCluster cluster, String message) {
        String request =
                REQUEST.matcher(message).results().findFirst().orElseThrow().group(1);
        return run("approval approve " + request + as(cluster.secondOfficer()));
    }

    /** The options, after a space, with which a command runs as another operator of the cluster. */
    public static String as(TestCluster cluster, String operator) {
        return as(cluster.home().resolve("operators/" + operator));
    }

    private static String as(Path files) {
        return " --certificate %1$s.pem --private-key %1$s.key".formatted(files);
    }

    public JsonNode json(String command) {
        try {
            return new ObjectMapper().readTree(done(command + " -o json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
