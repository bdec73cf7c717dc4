package io.craton.hsm.ops.cluster;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code p11_limits.c} on the token of a cluster. */
public record LimitClient(TestCluster cluster, Path directory) {
    /** A call that the library repeats after a timeout counts twice, which a slow machine must not cause. */
    private static final String PATIENT = "\nattempt_timeout_ms = 60000\ncall_timeout_ms = 120000\n";

    /** The text of a client configuration with long timeouts. */
    static String patient(Path configuration) throws IOException {
        return Files.readString(configuration).replaceAll("(?m)^(attempt|call)_timeout_ms.*$", "") + PATIENT;
    }

    public LoopClient start(Path configuration, Object... arguments) throws IOException {
        Path patient = Files.writeString(Files.createTempFile(directory, "client", ".conf"), patient(configuration));
        ProcessBuilder program = new ProcessBuilder(Stream.concat(
                        Stream.of(cluster.compile("p11_limits"), cluster.module(), cluster.slot(), cluster.pinFile()),
                        Stream.of(arguments))
                .map(Object::toString)
                .toList());
        program.environment().put("CRATON_HSM_CONFIG", patient.toString());
        return LoopClient.start(program, directory);
    }

    public List<String> run(String node, Object... arguments) throws IOException {
        return start(cluster.clientConfiguration(node), arguments).lines();
    }

    /** A cluster that has just started refuses limits until it has agreed on its level. */
    public void create(String label, String limits) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> run("n1", "create", label, limits));
    }

    /** Returns the number of signatures that it got. */
    public long sign(String node, String label, int times) throws IOException {
        return signatures(run(node, "sign", label, times));
    }

    public static long signatures(List<String> lines) {
        return lines.stream().filter("signed"::equals).count();
    }
}
