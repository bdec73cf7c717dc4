package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A clean Debian system with its own files, processes, host name and network. It has the essential packages and
 * {@code pkcs11-tool}, but no Java, compiler or {@code openssl} command. Closing it ends its processes and deletes it.
 */
final class RootFileSystem implements AutoCloseable {
    private static final Path SCRIPT = Repository.resolve("ops/packaging/src/test/sh/root-file-system");

    private final Path directory;
    private final Process process;
    private final boolean booted;
    private String pid = "";

    /** The settings of a system that has not been started. */
    static final class Builder {
        private final String hostName;
        private final List<String> debianPackages = new ArrayList<>();
        private String network = "private";
        private boolean systemd;

        private Builder(String hostName) {
            this.hostName = hostName;
        }

        /** Uses the network namespace in {@code file}, instead of a new one that has only loopback. */
        Builder network(Path file) {
            network = file.toString();
            return this;
        }

        /** Boots systemd, and includes apt. */
        Builder systemd() {
            systemd = true;
            return this;
        }

        /** Adds packages from Debian. Each new combination takes a minute, and is then cached. */
        Builder with(String... names) {
            debianPackages.addAll(List.of(names));
            return this;
        }

        /** Skips the test if this machine cannot run the system. */
        RootFileSystem start() {
            assumeAvailable();
            try {
                return new RootFileSystem(this).awaitStarted();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static Builder named(String hostName) {
        return new Builder(hostName);
    }

    static void assumeAvailable() {
        Packages.assumePrograms("mmdebstrap", "ip", "unshare", "nsenter");
        assumeTrue(
                Result.of("unshare", "--mount", "--net", "--pid", "--fork", "true")
                                .exitCode()
                        == 0,
                "root file systems need root, with permission to create namespaces");
        assumeTrue(Result.of("grep", "-qx", "ID=debian", "/etc/os-release").exitCode() == 0, "this is not Debian");
        assumeTrue(
                !Result.of("stat", "-f", "-c", "%T", Packages.DIRECTORY.toString())
                        .out()
                        .startsWith("overlay"),
                "the temporary directory is on an overlay file system, which cannot hold another one");
    }

    private RootFileSystem(Builder settings) throws IOException {
        directory = Files.createTempDirectory("craton-root");
        booted = settings.systemd;
        ProcessBuilder builder = new ProcessBuilder(
                SCRIPT.toString(),
                directory.toString(),
                settings.hostName,
                settings.network,
                booted ? "systemd" : "none");
        builder.command().addAll(settings.debianPackages);
        builder.environment().put("CRATON_SHARED_DIRECTORY", Packages.DIRECTORY.toString());
        process = builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private RootFileSystem awaitStarted() throws IOException {
        Path file = directory.resolve("pid");
        try {
            await().atMost(Result.DEADLINE)
                    .until(() -> !process.isAlive() || (Files.exists(file) && Files.size(file) > 0));
            assertThat(process.isAlive())
                    .as(Result.text(directory.resolve("log")))
                    .isTrue();
            pid = Files.readString(file).strip();
            if (booted) {
                await().atMost(Result.DEADLINE)
                        .until(() -> run("systemctl", "is-system-running", "--wait")
                                .out()
                                .matches("(running|degraded)\n"));
                run("systemctl", "set-environment", "CRATON_NODE_JAVA_OPTS=" + NodeService.JAVA_OPTIONS)
                        .succeeds();
            }
            return this;
        } catch (AssertionError | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Whether systemd runs in it. */
    boolean isBooted() {
        return booted;
    }

    /** Its network namespace, for {@link Builder#network}. */
    Path network() {
        return Path.of("/proc", pid, "ns/net");
    }

    /** Where this process finds the system's file {@code absolutePath}. Absolute symbolic links lead outside. */
    Path file(String absolutePath) {
        return Path.of("/proc", pid, "root", absolutePath);
    }

    /** Installs files from {@link Packages}, without the start-up cache. */
    Result install(Path... debs) {
        List<String> command = new ArrayList<>(List.of("CRATON_NO_STARTUP_CACHE=1", "dpkg", "--install"));
        for (Path deb : debs) {
            command.add(deb.toString());
        }
        return run(command.toArray(String[]::new)).succeeds();
    }

    /** Runs a command as root, without {@code HOME}. Words like {@code NAME=VALUE} before it set variables. */
    Result run(String... command) {
        return runAs("root", command);
    }

    Result runAs(String user, String... command) {
        return Result.of(command(user, List.of(command)));
    }

    /** Runs a script as root. It ends at the first command that fails. */
    Result shell(String script) {
        return run("bash", "-euo", "pipefail", "-c", script);
    }

    /** Provides {@code sudo}, and answers apt's questions, so that documented commands run as they are written. */
    RootFileSystem unattended() {
        shell("""
                ln -s /usr/bin/env /usr/local/bin/sudo
                echo 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/assume-yes
                """).succeeds();
        return this;
    }

    /** For commands that run in the background. The user needs a group of the same name. */
    ProcessBuilder command(String user, List<String> command) {
        List<String> words = new ArrayList<>(List.of("nsenter", "--target", pid, "--mount", "--uts", "--ipc", "--net"));
        words.addAll(List.of("--pid", "--cgroup", "setpriv", "--reuid", user, "--regid", user, "--init-groups"));
        words.addAll(List.of("env", "-i", "PATH=/usr/local/bin:/usr/sbin:/usr/bin", "DEBIAN_FRONTEND=noninteractive"));
        words.add("CRATON_NODE_JAVA_OPTS=" + NodeService.JAVA_OPTIONS);
        words.addAll(command);
        return new ProcessBuilder(words);
    }

    /** Copies a file or directory into the existing directory {@code targetDirectory} of another system. */
    void copy(String absolutePath, RootFileSystem target, String targetDirectory) {
        Result.of("cp", "-a", file(absolutePath).toString(), target.file(targetDirectory) + "/")
                .succeeds();
    }

    /** A unit of the node package, such as {@code craton-hsm} or {@code craton-hsm@second}. */
    NodeService service(String unit) {
        return new NodeService(this, unit);
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(Result.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .as("the system has ended")
                    .isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
        Result.of("rm", "-rf", "--one-file-system", directory.toString()).succeeds();
    }
}
