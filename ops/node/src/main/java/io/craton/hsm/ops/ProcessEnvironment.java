package io.craton.hsm.ops;

import io.craton.hsm.ops.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Security;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adapts the JVM to the service manager or container that it runs in. */
public final class ProcessEnvironment {
    /** A pod gets a new address whenever it is created again. The JDK's defaults are 30 and 10 seconds. */
    private static final String KNOWN_NAME_SECONDS = "1";

    private static final String UNKNOWN_NAME_SECONDS = "1";

    private ProcessEnvironment() {}

    /** Call before anything resolves a name or starts a virtual thread, because these settings are read only once. */
    public static void prepare() {
        Security.setProperty("networkaddress.cache.ttl", KNOWN_NAME_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", UNKNOWN_NAME_SECONDS);
        // gRPC has its own cache, and reads a system property of the same name.
        System.setProperty("networkaddress.cache.ttl", KNOWN_NAME_SECONDS);
        // Virtual threads are not preempted. Slow cryptography on them must leave carriers for all other requests.
        int cores = Runtime.getRuntime().availableProcessors();
        System.getProperties()
                .putIfAbsent(
                        "jdk.virtualThreadScheduler.parallelism", String.valueOf(cores + Math.max(1, cores / 2) + 1));
    }

    /** The directories that the node's systemd unit may write to, as the package's launcher has found them; or none. */
    static List<Path> serviceWrites() {
        return Stream.of(System.getenv()
                        .getOrDefault("CRATON_SERVICE_WRITES", "")
                        .split("[\\s:\"]+"))
                .filter(path -> path.startsWith("/"))
                .map(Path::of)
                .toList();
    }

    static boolean logsToJournal() {
        return isJournal(System.getenv("JOURNAL_STREAM"), Path.of("/proc/self/fd/1"));
    }

    /**
     * Whether {@code output} is connected to systemd's journal. Processes inherit the variable even if their output is
     * redirected, so it is compared with the actual stream (systemd.exec(5)).
     */
    static boolean isJournal(@Nullable String journalStream, Path output) {
        try {
            return journalStream != null
                    && journalStream.equals(
                            Files.getAttribute(output, "unix:dev") + ":" + Files.getAttribute(output, "unix:ino"));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * The database, TLS and cryptography libraries unpack native code into the temporary directory. If they cannot load
     * it, they fail with errors that do not name the cause.
     */
    public static void requireExecutable(Path temporaryDirectory) throws ConfigurationException {
        String problem;
        try {
            Path probe = Files.createTempFile(temporaryDirectory, "craton-", ".probe");
            try {
                Files.setPosixFilePermissions(probe, PosixFilePermissions.fromString("rwx------"));
                if (Files.isExecutable(probe)) {
                    return;
                }
            } finally {
                Files.delete(probe);
            }
            problem = "is mounted noexec";
        } catch (IOException e) {
            problem = "is missing or not writable";
        }
        throw new ConfigurationException(List.of("the temporary directory " + temporaryDirectory + " " + problem
                + ", but the node loads native libraries from it; choose another directory with"
                + " CRATON_NODE_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY"));
    }
}
