package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kubernetes.KubernetesMain;
import io.craton.hsm.ops.cert.CertCli;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.setup.SetupMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** No program prints a secret, or the content of its file, that was given in the wrong place. */
class MisplacedSecretsTest {
    private static final String SECRET = "hunter2";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            admin      | @FILE                                          | @
            admin      | token list --output @FILE                      | --output
            admin      | key list --token t --pin hunter2               | Unknown option
            admin      | key list --token t --pin=hunter2               | --pin=...
            admin      | key list --token t -phunter2                   | -p=...
            admin      | secret put --token t name file hunter2         | Unmatched argument
            admin      | token list --config FILE                       | expected KEY = VALUE
            admin      | apply FILE                                     | line 1
            admin      | audit check-proof FILE --keys FILE             | proof
            setup      | @FILE                                          | @
            setup      | join 127.0.0.1 --secret hunter2                | --secret
            cert       | @FILE                                          | @
            cert       | --pin hunter2                                  | Unknown option
            kubernetes | @FILE                                          | @
            kubernetes | csi-provider --ca c --endpoint a:1 --t hunter2 | Unknown option
            """)
    void explainsTheMistakeWithoutTheSecret(String program, String line, String explanation) throws IOException {
        Path file = Files.writeString(directory.resolve("pin"), SECRET + "\n");
        String[] arguments = Stream.of(line.split(" "))
                .map(it -> it.replace("FILE", file.toString()))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();

        int exitCode = commandLine(program, arguments)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);

        assertThat(exitCode).isNotZero();
        assertThat(output.toString()).contains(explanation).doesNotContain(SECRET);
    }

    private static CommandLine commandLine(String program, String[] arguments) {
        return switch (program) {
            case "admin" -> AdminCli.commandLine(List.of(arguments));
            case "setup" -> SetupMain.commandLine(arguments);
            case "cert" -> CertCli.program();
            default -> KubernetesMain.commandLine();
        };
    }
}
