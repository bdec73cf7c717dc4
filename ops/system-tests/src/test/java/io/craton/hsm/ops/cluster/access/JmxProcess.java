package io.craton.hsm.ops.cluster.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.cluster.JmxClients;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import javax.management.remote.JMXConnector;

/**
 * A JMX client in its own process. RMI reuses connections and TLS sessions throughout a JVM, so a certificate that one test has presented to
 * a node would also be used by later tests.
 */
final class JmxProcess implements AutoCloseable {
    static final String ACCEPTED = "accepted";

    private final Process process;

    /** Connects to {@code node} with the certificate of {@code operator}, and stays connected. */
    JmxProcess(Path home, String node, String operator) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JmxProcess.class.getName(),
                        home.toString(),
                        node,
                        operator)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Reads an attribute over the connection that is already open. Returns {@link #ACCEPTED} or the exception. */
    String read() throws IOException {
        return ask("read");
    }

    /** Opens another connection. Returns {@link #ACCEPTED} or the exception. */
    String connect() throws IOException {
        return ask("connect");
    }

    private String ask(String command) throws IOException {
        process.outputWriter(UTF_8).append(command).append('\n').flush();
        return String.valueOf(process.inputReader(UTF_8).readLine());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    public static void main(String[] arguments) throws Exception {
        JmxClients clients = new JmxClients(Path.of(arguments[0]));
        JMXConnector open = clients.connect(arguments[1], arguments[2]);
        Callable<?> read =
                () -> open.getMBeanServerConnection().getAttribute(JmxClients.name("type=Cluster"), "Voters");
        Callable<?> connect = () -> clients.connect(arguments[1], arguments[2]);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            System.out.println(outcome(command.equals("read") ? read : connect));
        }
    }

    private static String outcome(Callable<?> call) {
        try {
            var _ = call.call();
            return ACCEPTED;
        } catch (Exception e) {
            return e.toString().replace('\n', ' ');
        }
    }
}
