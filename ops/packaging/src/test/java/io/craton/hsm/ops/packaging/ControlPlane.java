package io.craton.hsm.ops.packaging;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.craton.hsm.ops.CondaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A real API server with etcd and the controllers of StatefulSets and Jobs, in a network namespace of its own. Three more
 * namespaces on the same bridge are for the pods of the nodes. Needs root.
 */
final class ControlPlane implements AutoCloseable {
    static final String ADDRESS = "192.0.2.1";
    static final int PODS = 3;

    private static final String KUBECONFIG = """
            {apiVersion: v1, kind: Config, current-context: test,
             clusters: [{name: test, cluster: {server: "https://%s:6443", certificate-authority: certs/apiserver.crt}}],
             users: [{name: test, user: {token: admin}}],
             contexts: [{name: test, context: {cluster: test, user: test}}]}
            """.formatted(ADDRESS);

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    ControlPlane(Path directory) {
        this.directory = directory;
    }

    void start() throws IOException {
        for (int i = 0; i <= PODS; i++) {
            // It ends with this process.
            Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up; echo; cat").start();
            processes.add(holder);
            var _ = holder.getInputStream().read();
        }
        Files.writeString(directory.resolve("kubeconfig"), "# YAML\n" + KUBECONFIG);
        shell("""
                ip link add bridge0 type bridge; ip address add %s/24 dev bridge0; ip link set bridge0 up
                echo admin,admin,1,system:masters >users.csv
                openssl genrsa -out accounts.key 2048
                """.formatted(ADDRESS));
        for (int pod = 0; pod < PODS; pod++) {
            shell("""
                    ip link add port%1$d type veth peer name eth0 netns %2$d; ip link set port%1$d master bridge0 up
                    nsenter --net --target %2$d sh -ec 'ip address add %3$s/24 dev eth0; ip link set eth0 up'
                    """.formatted(pod, processes.get(pod + 1).pid(), address(pod)));
        }
        start(CondaProgram.ETCD, "--data-dir=etcd");
        start(CondaProgram.KUBE_APISERVER, """
                --etcd-servers=http://127.0.0.1:2379 --bind-address=%1$s --advertise-address=%1$s --cert-dir=certs
                --token-auth-file=users.csv --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24
                --service-account-issuer=https://%1$s --service-account-key-file=accounts.key
                --service-account-signing-key-file=accounts.key""".formatted(ADDRESS));
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run("kubectl get --raw /readyz").exitCode() == 0);
        start(CondaProgram.KUBE_CONTROLLER_MANAGER, """
                --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
                --controllers=statefulset,job,serviceaccount,garbagecollector,pvc-protection""");
    }

    private void start(CondaProgram program, String arguments) throws IOException {
        ProcessBuilder builder = command(program.path().toString());
        builder.command().addAll(List.of(arguments.split("\\s+", -1)));
        processes.add(builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile())
                .start());
    }

    static String address(int pod) {
        return "192.0.2." + (10 + pod);
    }

    /** The network namespace of the control plane, which also stands for operators, applications and Jobs. */
    String network() {
        return network(-1);
    }

    String network(int pod) {
        return "/proc/" + processes.get(pod + 1).pid() + "/ns/net";
    }

    /** The working directory of {@link #shell}. */
    Path directory() {
        return directory;
    }

    /** The objects of these kinds in the current namespace. */
    Manifests objects(String kinds) {
        JsonElement all = JsonParser.parseString(shell("kubectl get -o json " + kinds));
        return new Manifests(Manifests.list(all, "items").stream()
                .map(JsonElement::getAsJsonObject)
                .toList());
    }

    /** Runs a script as an administrator, with {@code kubectl} and {@code helm}, and returns its output. */
    String shell(String script) {
        return run(script).succeeds().out();
    }

    Result run(String script) {
        return Result.of(command("bash", "-ec", script));
    }

    private ProcessBuilder command(String... words) {
        ProcessBuilder builder = new ProcessBuilder("nsenter", "--net=" + network()).directory(directory.toFile());
        builder.command().addAll(List.of(words));
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME", directory.toString(),
                        "KUBECONFIG", directory + "/kubeconfig",
                        "PATH",
                                CondaProgram.KUBECTL.path().getParent() + ":"
                                        + CondaProgram.HELM.path().getParent() + ":/usr/sbin:/usr/bin"));
        return builder;
    }

    @Override
    public void close() {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
    }
}
