package io.craton.hsm.ops.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds a command line and runs it as an application of a cluster. */
public record ClientCommand(TestCluster cluster, List<String> words) {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    public static ClientCommand of(TestCluster cluster, String... words) {
        return new ClientCommand(cluster, List.of(words));
    }

    /** OpenSC's {@code pkcs11-tool}, logged in as the token's user. */
    public static ClientCommand pkcs11Tool(TestCluster cluster, Object... arguments) throws IOException {
        return of(cluster, "pkcs11-tool", "--module", cluster.module().toString(), "--token-label", cluster.token())
                .and("--login", "--pin", Files.readString(cluster.pinFile()))
                .and(arguments);
    }

    public ClientCommand and(Object... more) {
        return new ClientCommand(
                cluster,
                Stream.concat(words.stream(), Stream.of(more).map(String::valueOf))
                        .toList());
    }

    /** The environment variables that point an application to the cluster and its module. */
    Map<String, String> environment() {
        return Map.of(
                "CRATON_HSM_CONFIG", cluster.home().resolve("client.conf").toString(),
                "PKCS11_MODULE_PATH", cluster.module().toString());
    }

    /** Runs the command, which must succeed, and returns its output. */
    public String run() {
        return cluster.run(environment(), DEADLINE, words.toArray(String[]::new));
    }
}
