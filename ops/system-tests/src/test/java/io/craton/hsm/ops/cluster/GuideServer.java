package io.craton.hsm.ops.cluster;

import io.craton.hsm.core.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A server that uses a key on the token, configured as in {@code docs/integrate} and started as its Debian package
 * does.
 */
public record GuideServer(Guide guide, int port, Process process, Launch launch) {
    /** Starts the server's process. */
    @FunctionalInterface
    public interface Launch {
        Process start() throws IOException;
    }

    public static GuideServer started(Guide guide, int port, Launch launch) throws IOException {
        return new GuideServer(guide, port, launch.start(), launch);
    }

    /** Stops the server, and starts it again. */
    public GuideServer restarted() throws IOException {
        processes().forEach(ProcessHandle::destroy);
        Awaitility.await().atMost(ProgramHost.DEADLINE).until(() -> !process.isAlive());
        return started(guide, port, launch);
    }

    /**
     * nginx with four workers, which add their process ID to the response. The kernel spreads connections across them,
     * so a stuck worker is noticed.
     */
    public static GuideServer nginx(ProgramHost host) throws IOException {
        Path configuration = host.copy("/etc/nginx").resolve("nginx.conf");
        // sed replaces symbolic links with regular files.
        host.run("rm -rf etc/nginx/sites-enabled; sed -i '' etc/nginx/modules-enabled/*; mkdir -p run var/log/nginx");
        Files.writeString(
                configuration,
                Files.readString(configuration).replace("worker_processes auto;", "worker_processes 4;"));
        int port = FreePorts.take();
        Guide guide = host.guide("nginx.md")
                .with("443", port)
                .with("listen " + port + " ssl", "listen " + port + " ssl reuseport")
                .with("key of the token\\n", "key of the token by $pid\\n");
        guide.follow(Guide.SET_UP);
        host.grants().keepOnlyUse(guide);
        return started(
                guide,
                port,
                () -> host.startService(
                        "etc/systemd/system/nginx.service.d/craton-hsm.conf",
                        "/usr/sbin/nginx",
                        "-c",
                        configuration.toString(),
                        "-g",
                        "daemon off;"));
    }

    /** @param mailPort where the mail server listens */
    public static GuideServer stunnel(ProgramHost host, int mailPort) throws IOException {
        host.copy("/etc/stunnel");
        int port = FreePorts.take();
        Guide guide = host.guide("vpn.md#stunnel")
                .with("connect = 127.0.0.1:143", "connect = 127.0.0.1:" + mailPort)
                .with("accept = 993", "accept = " + port)
                .with("127.0.0.1:993", "127.0.0.1:" + port);
        guide.follow(Guide.SET_UP);
        host.grants().keepOnlyUse(guide);
        return started(guide, port, () -> host.start("/usr/bin/stunnel4", host.root() + "/etc/stunnel/mail.conf"));
    }

    public static GuideServer java(ProgramHost host) throws IOException {
        int port = FreePorts.take();
        Guide guide = host.guide("java.md").with("8443", port);
        guide.follow(Guide.SET_UP);
        host.grants().keepOnlyUse(guide);
        return started(guide, port, () -> guide.start("Serve TLS"));
    }

    public static GuideServer knot(ProgramHost host) throws IOException {
        int port = FreePorts.take();
        Path configuration = host.copy("/etc/knot").resolve("knot.conf");
        prepareZone(host, "knot", "run/knot", "var/lib/knot");
        Guide guide = host.guide("dnssec.md#knot-dns")
                .with("@127.0.0.1", "@127.0.0.1 -p " + port)
                .with("knotc zone", "knotc -c " + configuration + " zone");
        guide.follow(Guide.SET_UP);
        Files.writeString(
                configuration,
                Files.readString(configuration)
                        .replace("server:\n", "server:\n    listen: 127.0.0.1@" + port + "\n")
                        .replace("target: syslog", "target: stdout"));
        return started(
                guide,
                port,
                () -> host.start("runuser", "-u", "knot", "--", "/usr/sbin/knotd", "-c", configuration.toString()));
    }

    /** Creates directories owned by a user, and a zone in the last one. */
    public static void prepareZone(ProgramHost host, String user, String... directories) throws IOException {
        String all = String.join(" ", directories);
        host.run("mkdir -p " + all + "; chown " + user + " " + all);
        Files.writeString(
                host.root().resolve(directories[directories.length - 1]).resolve("example.org.zone"), """
                example.org. 3600 SOA ns.example.org. admin.example.org. 1 3600 600 86400 300
                example.org. 3600 NS ns.example.org.
                ns.example.org. 3600 A 192.0.2.1
                """);
    }

    /** The server's process and the processes that it started. */
    public Set<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .collect(Collectors.toSet());
    }
}
