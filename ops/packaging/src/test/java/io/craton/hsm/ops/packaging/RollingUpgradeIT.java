package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.NativeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three nodes from an {@link OlderBuild} and rolls them back, with the script in docs/operate/upgrading.md,
 * while applications sign and generate keys. UpgradeIT covers raising the level.
 */
@Tag("long")
@Tag("own-cluster")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<String> ADDRESSES = List.of("192.0.2.11", "192.0.2.12", "192.0.2.13");

    private final List<RootFileSystem> systems = new ArrayList<>();
    private final Map<String, RootFileSystem> nodes = new TreeMap<>();
    private final List<Load> loads = new ArrayList<>();

    @TempDir
    private Path directory;

    /** Has the library and craton-admin. */
    private RootFileSystem workstation;

    /** Has only the library. */
    private RootFileSystem application;

    @AfterEach
    void stop() {
        systems.forEach(RootFileSystem::close);
    }

    @Test
    void upgradesAndRollsBackWithoutAFailedCall() throws IOException {
        RootFileSystem.assumeAvailable();
        Packages.assumePrograms("gcc", "openssl", "curl");
        Path older = OlderBuild.nodePackage();
        startSystems(older);
        createCluster();
        writeCommands();
        try {
            NODES.forEach(name -> run("craton-admin node wait " + name).succeeds());
            await().atMost(Result.DEADLINE).until(() -> level() == OlderBuild.LEVEL);
            Load generator = startApplications();
            rollingInstall(Packages.deb("node-deb"), "n1");
            checkSafeToStopAmongOlderNodes();
            rollingInstall(Packages.deb("node-deb"), "n2", "n3");
            String madeByNewNodes = generator.awaitProgress();
            assertThat(level()).as("the level is raised only by an operator").isEqualTo(OlderBuild.LEVEL);
            run("craton-admin support-bundle --out /root/support.zip").succeeds();
            rollingInstall(older, "n1", "n2", "n3");
            checkNothingIsLost(generator, madeByNewNodes);
            checkAuditLogs();
        } catch (AssertionError | RuntimeException e) {
            nodes.values()
                    .forEach(node ->
                            System.err.println(node.service("craton-hsm").log()));
            throw e;
        }
    }

    private void startSystems(Path older) {
        for (String name : NODES) {
            nodes.put(name, start(RootFileSystem.named(name).systemd(), older));
        }
        workstation = start(RootFileSystem.named("workstation"), Packages.deb("client-deb"), Packages.deb("admin-deb"));
        application = start(RootFileSystem.named("application"), Packages.deb("client-deb"));
        Network network = new Network(systems.getFirst());
        systems.stream().skip(1).forEach(network::add);
    }

    private RootFileSystem start(RootFileSystem.Builder builder, Path... debs) {
        RootFileSystem system = builder.start();
        systems.add(system);
        system.install(debs);
        return system;
    }

    private void createCluster() {
        Path home = directory.resolve("cluster");
        String craton = Repository.resolve("bin/craton").toString();
        Result.of("env", "CRATON_HOME=" + home, craton, "init", ADDRESSES.get(0), ADDRESSES.get(1), ADDRESSES.get(2))
                .succeeds();
        systems.forEach(system -> Result.of("cp", "-a", home.toString(), system.file("/root") + "/")
                .succeeds());
        nodes.forEach((name, node) -> {
            node.shell("craton-hsm install --new-cluster /root/cluster/" + name).succeeds();
            node.service("craton-hsm").start();
        });
    }

    /** Writes the documented script, and the commands with which it reaches the systems from this machine. */
    private void writeCommands() throws IOException {
        String page = Files.readString(Repository.resolve("docs/operate/upgrading.md"));
        int start = page.indexOf("#!/bin/bash");
        writeCommand("rolling-install", page.substring(start, page.indexOf("```", start)));
        String settings = "CRATON_ADMIN_CA=/root/cluster/ca/ca.pem"
                + " CRATON_ADMIN_CERTIFICATE=/root/cluster/operators/cluster-admin.pem"
                + " CRATON_ADMIN_KEY=/root/cluster/operators/cluster-admin.key CRATON_ADMIN_ENDPOINT="
                + ADDRESSES.stream().map(it -> "https://" + it + ":7103").collect(Collectors.joining(","));
        writeCommand("craton-admin", forwarding(workstation, settings + " craton-admin"));
        writeCommand("ssh", "#!/bin/bash\n[ \"$2\" = sudo ] && exec \"on-$1\" \"${@:3}\"\n");
        writeCommand("scp", "#!/bin/bash\nexec \"on-${2%%:*}\" cp \"$1\" \"${2#*:}\"\n");
        for (Map.Entry<String, RootFileSystem> node : nodes.entrySet()) {
            writeCommand("on-" + node.getKey(), forwarding(node.getValue(), "CRATON_NO_STARTUP_CACHE=1"));
        }
    }

    private static String forwarding(RootFileSystem system, String words) {
        return "#!/bin/bash\nexec "
                + String.join(" ", system.command("root", List.of(words)).command()) + " \"$@\"\n";
    }

    private void writeCommand(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Result run(String command) {
        return Result.of("bash", "-c", "PATH=" + directory + ":$PATH; " + command);
    }

    private Result runAs(String operator, String command) {
        return run(
                "craton-admin %s --certificate /root/cluster/operators/%2$s.pem --private-key /root/cluster/operators/%2$s.key"
                        .formatted(command, operator));
    }

    /** @return the application that generates keys */
    private Load startApplications() throws IOException {
        Path program = NativeProgram.compile("p11_loop", directory);
        for (RootFileSystem client : List.of(workstation, application)) {
            Result.of("cp", program.toString(), client.file("/usr/local/bin") + "/")
                    .succeeds();
            client.shell("umask 077; echo user-4711-pin >/root/pin; echo officer-0815-pin >/root/so-pin")
                    .succeeds();
        }
        for (String command : List.of(
                "token create --label first --so-pin-file /root/so-pin --pin-file /root/pin",
                "application onboard load --for pkcs11 --token first --all-keys --allow use,create --out /root/load")) {
            runAs("security-officer", command).succeeds();
        }
        application.shell("mkdir -m 700 /root/load").succeeds();
        workstation.copy("/root/load/.", application, "/root/load");
        Load generator = new Load(workstation, loop(), "generate", "key");
        loads.add(generator);
        loads.add(new Load(workstation, loop(), "sign", "first"));
        loads.add(new Load(application, loop(), "sign", "second"));
        awaitProgress();
        return generator;
    }

    private static String loop() {
        return "CRATON_HSM_CONFIG=/root/load/client.conf"
                + " p11_loop /usr/lib/*/pkcs11/libcraton_hsm.so first /root/pin";
    }

    private int level() throws IOException {
        return new ObjectMapper()
                .readTree(run("craton-admin cluster status -o json").out())
                .path("level")
                .asInt();
    }

    private void awaitProgress() throws IOException {
        for (Load load : loads) {
            load.awaitProgress();
        }
    }

    private void rollingInstall(Path deb, String... names) throws IOException {
        List<RootFileSystem> changed = List.of(names).stream().map(nodes::get).toList();
        List<String> before = changed.stream().map(RollingUpgradeIT::process).toList();
        String pairs = List.of(names).stream().map(it -> it + "=" + it).collect(Collectors.joining(" "));

        System.out.println(
                run("rolling-install " + deb + " " + pairs).succeeds().out());

        String version =
                Result.of("dpkg-deb", "--field", deb.toString(), "Version").out();
        for (int i = 0; i < names.length; i++) {
            RootFileSystem node = changed.get(i);
            assertThat(node.run("dpkg-query", "-W", "-f=${Version}\\n", "craton-hsm-node")
                            .out())
                    .isEqualTo(version);
            assertThat(process(node)).isNotEqualTo(before.get(i)).contains("NRestarts=0");
        }
        awaitProgress();
    }

    private static String process(RootFileSystem node) {
        return node.run("systemctl", "show", "-p", "MainPID", "-p", "NRestarts", "craton-hsm")
                .succeeds()
                .out();
    }

    /** Only n1 has been upgraded. */
    private void checkSafeToStopAmongOlderNodes() {
        await().atMost(Result.DEADLINE).until(() -> health("ready").endsWith("200"));
        await().atMost(Result.DEADLINE).until(() -> health("safe-to-stop").endsWith("200"));
        run("craton-admin node wait n2 --state safe-to-stop && craton-admin node drain n2")
                .succeeds();
        await().atMost(Result.DEADLINE).until(() -> health("safe-to-stop").endsWith("503"));
        assertThat(health("safe-to-stop")).doesNotContain("n2");
        assertThat(run("craton-admin node wait n1 --state safe-to-stop --timeout 0")
                        .fails(1)
                        .err())
                .contains("n1 is not safe to stop");
        run("craton-admin node drain --off n2").succeeds();
    }

    /** The body and the status of a health check of n1. */
    private String health(String check) {
        return run("nsenter --net=%s curl -sS --noproxy '*' --cacert %s -w '%%{http_code}' https://%s:7103/health/%s"
                        .formatted(
                                workstation.network(),
                                directory.resolve("cluster/ca/ca.pem"),
                                ADDRESSES.getFirst(),
                                check))
                .succeeds()
                .out();
    }

    private void checkNothingIsLost(Load generator, String madeByNewNodes) throws IOException {
        List<String> generated = generator.stop();
        for (Load load : loads.subList(1, loads.size())) {
            System.out.println(load.stop().size() + " signatures");
        }
        System.out.println(generated.size() + " key pairs");
        List<String> stored = application
                .shell(loop() + " list - 0")
                .succeeds()
                .out()
                .lines()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
        assertThat(stored).containsAll(generated).doesNotHaveDuplicates();
        new Load(application, loop(), "sign", madeByNewNodes).awaitProgress();
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            JsonNode status = new ObjectMapper()
                    .readTree(run("craton-admin status -o json").out());
            assertThat(status.path("nodes")).hasSize(3);
            // "init" does not protect the key files.
            assertThat(status.path("alerts"))
                    .allMatch(alert -> alert.path("id").asText().equals("plain-key-file"));
        });
    }

    /** Each log has records of both versions. */
    private void checkAuditLogs() {
        runAs("auditor", "audit export --out /root/audit").succeeds();
        run("craton-admin audit verify /root/audit/n1 /root/audit/n2 /root/audit/n3")
                .succeeds();
    }
}
