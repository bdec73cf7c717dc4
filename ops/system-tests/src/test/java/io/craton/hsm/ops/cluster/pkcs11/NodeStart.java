package io.craton.hsm.ops.cluster.pkcs11;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts an extra node from a copy of the first node's configuration, with one setting or file broken. */
final class NodeStart {
    private static final long DEADLINE_SECONDS = 90;

    /** A defect, with the pattern that the one-line error must match and the exit code. */
    enum Spoiled {
        UNKNOWN_KEY("node\\.conf:\\d+: gateway\\.sockett: unknown key", 2),
        MISSING_CONFIGURATION("configuration file not found", 2),
        MISSING_PRIVATE_KEY("tls\\.private-key: file not found: .*node\\.key", 2),
        CLUSTER_KEY_OPEN_TO_OTHERS("cluster\\.key-file: other users have access to .*cluster\\.key", 2),
        PRIVATE_KEY_OPEN_TO_OTHERS("node\\.key .*expected mode 0600", 2),
        CERTIFICATE_THAT_IS_NONE("tls\\.certificate: expected a PEM certificate in .*node\\.pem", 2),
        CLUSTER_KEY_OF_ANOTHER_LENGTH("cluster\\.key-file: expected exactly 32 random bytes, found 31", 2),
        CLUSTER_KEY_OF_ANOTHER_CLUSTER("cluster key file .* does not match the key that data directory", 1),
        DATA_DIRECTORY_IN_USE("data directory .* is in use by another process", 1);

        final String said;
        final int exitCode;

        Spoiled(String said, int exitCode) {
            this.said = said;
            this.exitCode = exitCode;
        }
    }

    /** The exit code, and the lines of standard output and standard error. */
    record Ended(int exitCode, List<String> lines) {}

    private final Path cluster;
    private final Path copy;
    private final Path node;

    /** @param directory an empty directory for the copy of the first node's files */
    NodeStart(Path cluster, Path directory) throws IOException {
        this.cluster = cluster;
        this.copy = directory;
        this.node = Files.createDirectory(directory.resolve("n1"));
        Files.createDirectories(node.resolve("data"));
        Files.createDirectory(copy.resolve("ca"));
        Files.createDirectory(copy.resolve("operators"));
        for (String file : List.of(
                "cluster.key",
                "cluster.name",
                "ca/ca.pem",
                "ca/ca.crl",
                "operators/operators.pem",
                "operators/operators.crl",
                "n1/node.conf",
                "n1/node.pem",
                "n1/node.key")) {
            Files.copy(cluster.resolve(file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** The copy, as a CRATON_HOME. */
    Path home() {
        return copy;
    }

    Ended attempt(Spoiled spoiled) throws IOException, InterruptedException {
        return run(spoil(spoiled));
    }

    /** Applies the defect and returns the configuration file. */
    Path spoil(Spoiled spoiled) throws IOException {
        Path configuration = node.resolve("node.conf");
        switch (spoiled) {
            case UNKNOWN_KEY -> Files.writeString(configuration, "\ngateway.sockett = x\n", StandardOpenOption.APPEND);
            case MISSING_CONFIGURATION -> Files.delete(configuration);
            case MISSING_PRIVATE_KEY -> Files.delete(node.resolve("node.key"));
            case CLUSTER_KEY_OPEN_TO_OTHERS ->
                Files.setPosixFilePermissions(
                        copy.resolve("cluster.key"), PosixFilePermissions.fromString("rw-r--r--"));
            case PRIVATE_KEY_OPEN_TO_OTHERS ->
                Files.setPosixFilePermissions(node.resolve("node.key"), PosixFilePermissions.fromString("rw-r--r--"));
            case CERTIFICATE_THAT_IS_NONE -> Files.writeString(node.resolve("node.pem"), "none\n");
            case CLUSTER_KEY_OF_ANOTHER_LENGTH -> Files.write(copy.resolve("cluster.key"), new byte[31]);
            case CLUSTER_KEY_OF_ANOTHER_CLUSTER -> {
                String check = "n1/data/cluster-key.check";
                Files.copy(cluster.resolve(check), copy.resolve(check));
                Files.write(copy.resolve("cluster.key"), new byte[32]);
            }
            case DATA_DIRECTORY_IN_USE -> configuration = cluster.resolve("n1/node.conf");
        }
        return configuration;
    }

    /** Starts the node as the only member of an unrelated cluster. */
    Process startAlone(int raftPort, int actorPort) throws IOException {
        Path configuration = node.resolve("node.conf");
        Files.createFile(Files.createDirectories(node.resolve("data/raft")).resolve("founding"));
        Files.writeString(configuration, """
            cluster {
              name = another
              key-file = ../cluster.key
              nodes = [ { name = n1, host = 127.0.0.1, raft-port = %d, actor-port = %d } ]
            }
            node { name = n1, data-directory = data }
            tls { ca = ../ca/ca.pem, certificate = node.pem, private-key = node.key }
            gateway { socket = gateway.sock }
            status { socket = status.sock }
            """.formatted(raftPort, actorPort));
        return start(configuration);
    }

    private Process start(Path configuration) throws IOException {
        String program = Repository.resolve("bin/craton").toString();
        ProcessBuilder builder = new ProcessBuilder(program, "node", "--config", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(output().toFile());
        return builder.start();
    }

    /** The output file of the started node. */
    Path output() {
        return copy.resolve("output");
    }

    private Ended run(Path configuration) throws IOException, InterruptedException {
        Process process = start(configuration);
        try {
            if (!process.waitFor(DEADLINE_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the node goes on: " + Files.readString(output()));
            }
            return new Ended(process.exitValue(), withoutLog(Files.readAllLines(output())));
        } finally {
            process.destroyForcibly();
        }
    }

    /** A node logs to standard output; each log line starts with a timestamp. */
    private static List<String> withoutLog(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.matches("\\d{4}-\\d\\d-\\d\\dT.* (INFO|WARN) .*"))
                .toList();
    }
}
