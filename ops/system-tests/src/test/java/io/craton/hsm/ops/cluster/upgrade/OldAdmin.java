package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AdminProgram.Ended;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the craton-admin of 1.0.0 in this process, with a class loader of its own. Not thread-safe. */
final class OldAdmin implements AutoCloseable {
    private static final Pattern REQUEST = Pattern.compile("Request (\\p{XDigit}+):");

    /** An attempt that finds the cluster unavailable uses up its approval. */
    private static final int MAX_APPROVALS = 5;

    private final URLClassLoader loader;
    private final Path home;
    private final Path settings;

    /** Acts as the demo operator, unless a command names another certificate. */
    OldAdmin(OldRelease release, TestCluster cluster) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : release.adminJars()) {
            jars.add(jar.toUri().toURL());
        }
        this.loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        this.home = cluster.home();
        this.settings = AdminProgram.demo(cluster, Files.createTempDirectory(home, "old-admin"))
                .settings();
    }

    private Ended runOnce(String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        try {
            Object line = loader.loadClass("io.craton.hsm.ops.cli.AdminCli")
                    .getMethod("commandLine")
                    .invoke(null);
            Class<?> type = loader.loadClass("picocli.CommandLine");
            type.getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(out));
            type.getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(err));
            Object words = (command + " --config " + settings).split(" +");
            int exitCode = (int) type.getMethod("execute", String[].class).invoke(line, words);
            return new Ended(exitCode, out.toString(), err.toString());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot run the craton-admin of 1.0.0", e);
        }
    }

    /** Runs a command that must succeed. A second officer approves it if necessary. */
    String done(String command) {
        Ended ended = run(command);
        for (int i = 0; i < MAX_APPROVALS && ended.exitCode() == ExitCode.APPROVAL_PENDING; i++) {
            String request = REQUEST.matcher(ended.err())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            String approved = done("approval approve %s --certificate %2$s.pem --private-key %2$s.key"
                    .formatted(request, home.resolve("operators/second-officer")));
            if (!ended.err().contains("repeat exactly the same request")) {
                return approved;
            }
            ended = run(command);
        }
        assertThat(ended.exitCode()).as("%s: %s", command, ended.err()).isZero();
        return ended.out();
    }

    /**
     * Repeats the command while the cluster is unavailable, for example because it moves its leaders.
     *
     * @param command words without spaces
     */
    Ended run(String command) {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> runOnce(command), ended -> ended.exitCode() != ExitCode.UNAVAILABLE);
    }

    JsonNode json(String command) throws IOException {
        return new ObjectMapper().readTree(done(command + " -o json"));
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
