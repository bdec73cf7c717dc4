package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Runs {@code craton-admin} in this process, against a server with prepared responses. */
final class ScriptedNode {
    private ScriptedNode() {}

    /**
     * Checks the exit code, and returns the standard output and standard error.
     *
     * @param responses from the first line of a request to its whole response
     */
    static String run(Path directory, UnaryOperator<String> responses, int exitCode, String command) throws Exception {
        ClientKey key = TrainingCertificates.write(directory);
        Path authority = directory.resolve(TrainingCertificates.AUTHORITY);
        try (TrainingServer node = new TrainingServer(key, authority, it -> responses.apply(it.getFirst()))) {
            String[] arguments = (command + " --endpoint " + node.endpoint() + " --ca " + authority + " --certificate "
                            + key.certificate() + " --private-key " + key.privateKey())
                    .split(" ", -1);
            StringWriter output = new StringWriter();
            int actual = AdminCli.commandLine(List.of(arguments), Map.of("XDG_CONFIG_HOME", directory.toString()))
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .execute(arguments);
            assertThat(actual).as(output.toString()).isEqualTo(exitCode);
            return output.toString();
        }
    }

    static String response(int status, String document) {
        return "HTTP/1.1 " + status + " OK\r\nConnection: close\r\n\r\n" + document;
    }
}
