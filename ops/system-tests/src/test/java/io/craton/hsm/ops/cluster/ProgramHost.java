package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Simulates an application's machine, with its configuration files under a test directory. */
public final class ProgramHost {
    public static final Duration DEADLINE = Duration.ofSeconds(90);

    /** Time for commands to exit after their deadline. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Directories of the package {@code craton-hsm-client}. */
    private static final String MODULES = "/usr/lib/x86_64-linux-gnu/pkcs11";

    private static final String REGISTRY = "/usr/share/p11-kit/modules";
    private static final String JAVA_CONFIGURATION = "/usr/lib/x86_64-linux-gnu/craton-hsm";

    /** Paths that are redirected to {@link #root}. */
    private static final Pattern MOVED = Pattern.compile(
            "(?<![\\w./])(?=" + JAVA_CONFIGURATION + "/|/(?:etc|run|var)/)(?!/etc/(?:ssl/|mime\\.types))");

    private final TestCluster cluster;
    private final Path root;
    private final List<Process> servers;
    private final GuideGrants grants;

    /** Precedes every command. Empty unless the package's files are mounted at their real paths. */
    private final List<String> namespace;

    private ProgramHost(
            TestCluster cluster, Path root, List<Process> servers, GuideGrants grants, List<String> namespace) {
        this.cluster = cluster;
        this.root = root;
        this.servers = servers;
        this.grants = grants;
        this.namespace = namespace;
    }

    /** Creates a host without any files of Craton HSM. */
    public static ProgramHost empty(TestCluster cluster, Path root, String application) throws IOException {
        Files.createDirectories(root.resolve("etc"));
        GuideGrants grants = new GuideGrants(AdminProgram.demo(cluster, root), application);
        ProgramHost host = new ProgramHost(cluster, root, new ArrayList<>(), grants, List.of());
        // Must be accessible to the programs' user accounts.
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(root.resolve("etc/pin.line"), Files.readString(cluster.pinFile()) + "\n");
        return host;
    }

    /** Creates a host with the module and its files installed as {@code docs/integrate} expects. */
    public static ProgramHost prepared(TestCluster cluster, Path root, String application) throws IOException {
        ProgramHost host = empty(cluster, root, application);
        host.run("cp " + cluster.pinFile() + " .");
        host.installClientPackage();
        Guide preparations = Guide.read(host, "pkcs11.md");
        host.grants.register(preparations);
        preparations.follow("Install the files");
        return host;
    }

    /** Puts a program on this host's search path. */
    public void install(Path program) throws IOException {
        Files.createSymbolicLink(Files.createDirectories(root.resolve("bin")).resolve(program.getFileName()), program);
    }

    /** Puts the files of the package below {@link #root}. ClientPackageIT tests the package itself. */
    private void installClientPackage() {
        Path sources = Repository.resolve("ops/packaging/client");
        run("""
                install -d -m 755 etc/craton-hsm .%1$s .%2$s .%3$s
                install -m 644 %4$s .%1$s
                install -m 644 %5$s/craton-hsm.module .%2$s
                sed "s|@MODULE@|$PWD%1$s/libcraton_hsm.so|" %5$s/java.conf >.%3$s/java.conf
                """.formatted(MODULES, REGISTRY, JAVA_CONFIGURATION, cluster.module(), sources));
    }

    /**
     * The same host for programs that accept the module only at its real path, or find it through p11-kit. Each
     * command runs in a mount namespace of its own. Skips the test if that is not possible.
     */
    public ProgramHost withRealPaths() throws IOException, InterruptedException {
        String mounts = Stream.of(MODULES, REGISTRY)
                .map(directory -> "mount --bind " + root + directory + " " + directory + "; ")
                .collect(Collectors.joining());
        String option = System.getProperty("user.name").equals("root") ? "--mount" : "-rm";
        ProgramHost host = new ProgramHost(
                cluster, root, servers, grants, List.of("unshare", option, "sh", "-ec", mounts + "exec \"$@\"", "sh"));
        Process trial = host.start("true");
        assumeTrue(
                trial.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS) && trial.exitValue() == 0,
                "cannot mount the module at " + MODULES + " in a private namespace");
        return host;
    }

    private String[] inNamespace(String... command) {
        return Stream.concat(namespace.stream(), Stream.of(command)).toArray(String[]::new);
    }

    /** Reads a guide, and gives the application the grants and keys that the guide asks for. */
    public Guide guide(String page) throws IOException {
        return granted(Guide.read(this, page));
    }

    public Guide granted(Guide guide) throws IOException {
        List<String> commands = guide.adminCommands(GuideGrants.HEADING);
        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            operate(command);
        }
        return guide;
    }

    /** Runs the arguments of craton-admin in a guide, which may end with {@code >FILE}, and returns the output. */
    public String operate(String command) throws IOException {
        if (command.startsWith("application grant ")) {
            grants.add(command);
            return "";
        }
        if (command.startsWith("token policy ")) {
            AdminProgram.demo(cluster, root).doneApproved(cluster, command);
            return "";
        }
        if (command.startsWith("application set ")) {
            return AdminProgram.demo(cluster, root).done(grants.named(command));
        }
        String[] parts = command.split(" >", 2);
        String output = AdminProgram.demo(cluster, root).done(parts[0] + " --pin-file " + cluster.pinFile());
        if (parts.length > 1) {
            Files.writeString(root.resolve(parts[1]), output);
        }
        return output;
    }

    /** Skips the test unless the programs are installed. */
    public static void needs(String... programs) {
        for (String program : programs) {
            boolean found =
                    Stream.of("/usr/bin", "/usr/sbin").anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
            assumeTrue(found, program + " is not installed");
        }
    }

    public static void needsPyKcs11() {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/PyKCS11")), "python3-pykcs11 is not installed");
    }

    /** For programs that switch users or run as a dedicated user. */
    public static void needsRoot() {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can run a program as another user");
    }

    public GuideGrants grants() {
        return grants;
    }

    public Path root() {
        return root;
    }

    /** Adapts the text of a document or configuration to this host. */
    public String place(String text) {
        return MOVED.matcher(text)
                .replaceAll(Matcher.quoteReplacement(root.toString()))
                .replace(MODULES, namespace.isEmpty() ? root + MODULES : MODULES)
                .replace(TestCluster.TOKEN, cluster.token());
    }

    /** Copies a system directory, as installed by packages, to this host. */
    public Path copy(String directory) throws IOException {
        Path copy = root.resolve(directory.substring(1));
        run("mkdir -p " + copy.getParent() + "; cp -aT " + directory + " " + copy);
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(file, place(text), StandardCharsets.ISO_8859_1);
            }
        }
        return copy;
    }

    /**
     * Runs commands without a terminal and returns their output. They must succeed. PIN prompts get the token's PIN.
     */
    public String run(String commands) {
        return run(commands, DEADLINE);
    }

    /** Runs commands with a deadline, at which all their processes are killed. */
    public String run(String commands, Duration deadline) {
        String script = "cd " + root + "; exec <etc/pin.line 2>&1\n" + commands;
        String seconds = String.valueOf(deadline.toSeconds());
        return cluster.run(
                environment(),
                deadline.plus(GRACE),
                inNamespace("setsid", "-w", "timeout", "-k", "1", seconds, "bash", "-euc", script));
    }

    /** Starts a server that runs in the foreground, until {@link #stop}. */
    public Process start(String... command) throws IOException {
        return start(Map.of(), command);
    }

    /** Starts a server with the environment variables that a systemd drop-in file sets. */
    public Process startService(String dropIn, String... command) throws IOException {
        Map<String, String> added = new HashMap<>();
        for (String line : Files.readAllLines(root.resolve(dropIn))) {
            if (line.startsWith("Environment=")) {
                String[] words = line.split("=", 3);
                added.put(words[1], words[2]);
            }
        }
        return start(added, command);
    }

    private Process start(Map<String, String> more, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(inNamespace(command))
                .directory(root.toFile())
                .redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().putAll(environment());
        builder.environment().putAll(more);
        Process server = builder.start();
        servers.add(server);
        return server;
    }

    /** The servers' log file. */
    public Path log() {
        return root.resolve("servers.log");
    }

    public void stop() throws InterruptedException {
        for (Process server : servers) {
            List<ProcessHandle> all = Stream.concat(server.descendants(), Stream.of(server.toHandle()))
                    .toList();
            all.forEach(ProcessHandle::destroy);
            if (!server.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
                all.forEach(ProcessHandle::destroyForcibly);
            }
        }
        servers.clear();
    }

    /** Environment variables that redirect programs from {@code /etc} to this host's files. */
    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                        root + "/bin:" + System.getenv("PATH") + ":/usr/sbin:"
                                + Path.of(System.getProperty("java.home"), "bin"),
                "CRATON_HSM_CONFIG", root + "/etc/craton-hsm/client.conf",
                "XDG_CONFIG_HOME", root + "/etc",
                "APACHE_CONFDIR", root + "/etc/apache2",
                "STRONGSWAN_CONF", root + "/etc/strongswan.conf",
                "SSH_AUTH_SOCK", root + "/agent",
                "SSH_ASKPASS", root + "/ask",
                "SSH_ASKPASS_REQUIRE", "force",
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    }
}
