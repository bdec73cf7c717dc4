package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;

/**
 * A systemd unit of the node package. If the system has not booted systemd, this class does what the installed unit
 * file says: it creates the directories, and runs the command line as the unit's user, but without the sandbox.
 */
final class NodeService {
    /** Nodes in tests do not live long enough for the optimising compiler to pay off. */
    static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1";

    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private final RootFileSystem system;
    private final String unit;
    private final String instance;
    private final String files;

    NodeService(RootFileSystem system, String unit) {
        this.system = system;
        this.unit = unit;
        this.instance = unit.contains("@") ? unit.substring(unit.indexOf('@') + 1) : "";
        this.files = "/var/log/" + unit;
    }

    /** Starts the node. It may not be serving yet. */
    NodeService start() {
        if (system.isBooted()) {
            system.run("systemctl", "start", "--no-block", unit).succeeds();
            return this;
        }
        String user = setting("User");
        createDirectory("/var/lib/", "StateDirectory", user);
        createDirectory("/run/", "RuntimeDirectory", user);
        createDirectory("/var/cache/", "CacheDirectory", user);
        system.shell("""
                        umask %2$s
                        env %3$s setpriv --reuid %4$s --regid %4$s --init-groups --no-new-privs %5$s >>%1$s.log 2>&1 &
                        echo $! >%1$s.pid
                        """.formatted(files, setting("UMask"), setting("Environment"), user, setting("ExecStart")))
                .succeeds();
        return this;
    }

    private void createDirectory(String parent, String setting, String user) {
        system.run("install", "-d", "-o", user, "-g", user, "-m", setting(setting + "Mode"), parent + setting(setting))
                .succeeds();
    }

    private String setting(String name) {
        String file = "/lib/systemd/system/craton-hsm" + (instance.isEmpty() ? "" : "@") + ".service";
        List<String> values = system.run("sed", "-n", "s/^" + name + "=//p", file)
                .succeeds()
                .out()
                .lines()
                .toList();
        assertThat(values).as("%s in %s", name, file).hasSize(1);
        return values.getFirst().replace("%i", instance);
    }

    /** Waits until the node is serving, and fails with its log if it exits instead. */
    NodeService awaitServing() {
        String socket = "/run/craton-hsm" + (instance.isEmpty() ? "" : "-" + instance) + "/status.sock";
        await().atMost(DEADLINE).until(() -> {
            assertThat(isRunning()).as(this::log).isTrue();
            return system.run("craton-hsm", "status", "--socket", socket, "--wait", "30")
                            .exitCode()
                    == 0;
        });
        return this;
    }

    boolean isRunning() {
        if (system.isBooted()) {
            String state = system.run("systemctl", "show", "-p", "SubState", "-p", "Job", unit)
                    .out();
            return state.contains("SubState=running") || state.matches("(?s).*Job=\\d.*");
        }
        return system.shell("kill -0 $(cat " + files + ".pid)").exitCode() == 0;
    }

    /** Stops the node gracefully, and waits until it has exited. */
    void stop() {
        if (system.isBooted()) {
            system.run("systemctl", "stop", unit).succeeds();
            return;
        }
        system.shell("kill -TERM $(cat " + files + ".pid)").succeeds();
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(200)).until(() -> !isRunning());
    }

    /** Everything that the node has logged, over all its starts. */
    String log() {
        return system.isBooted()
                ? system.run("journalctl", "--no-pager", "--unit", unit).out()
                : system.run("cat", files + ".log").out();
    }
}
