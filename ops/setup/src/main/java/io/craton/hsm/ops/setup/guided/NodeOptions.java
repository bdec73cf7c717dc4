package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.files.SetupException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code setup} and {@code join} share. */
final class NodeOptions {
    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "This machine's IPv4 address or DNS name, as nodes and applications reach it (default:"
                    + " its own address). You cannot change it later.")
    private @Nullable String host;

    @Option(names = "--name", paramLabel = "NAME", description = "The node's name (default: n1, n2 and so on).")
    private @Nullable String name;

    @Option(
            names = "--key-credential",
            description = "Store the cluster key as an encrypted systemd credential instead of a plain file.")
    private boolean keyCredential;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for each step (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 600;

    void check(GuidedCommand command) {
        if (host != null && !Node.isHost(host)) {
            throw command.usage("--host must be an IPv4 address or a DNS name");
        }
        if (name != null && !Node.isName(name)) {
            throw command.usage("--name must have 1 to 32 lower-case letters, digits and hyphens");
        }
        if (timeoutSeconds < 1) {
            throw command.usage("--timeout must be at least 1");
        }
    }

    /** A command that resumes must not appear to apply other values. */
    void requireSame(Member configured) {
        if (!host().orElse(configured.host()).equals(configured.host())
                || !name().orElse(configured.name()).equals(configured.name())) {
            throw new SetupException("this machine is already configured as " + configured.name() + " at "
                    + configured.host() + ", which cannot be changed");
        }
    }

    Optional<String> host() {
        return Optional.ofNullable(host);
    }

    Optional<String> name() {
        return Optional.ofNullable(name);
    }

    boolean keyCredential() {
        return keyCredential;
    }

    Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }
}
