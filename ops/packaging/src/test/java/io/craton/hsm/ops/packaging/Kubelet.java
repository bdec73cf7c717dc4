package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.TimeoutEvent;

/**
 * Runs the pods that the controllers of a {@link ControlPlane} create, with podman. It keeps their volumes up to date,
 * starts their containers in order, and restarts those of Jobs. It reports no status, and runs no probes or hooks.
 */
final class Kubelet {
    private final ControlPlane plane;
    private final Containers containers;
    private final Path directory;

    /** By UID. */
    private final Map<String, Pod> pods = new HashMap<>();

    private static final class Pod {
        final PodVolumes volumes;
        /** The names of the containers that were started. */
        final List<String> started = new ArrayList<>();

        Pod(PodVolumes volumes) {
            this.volumes = volumes;
        }
    }

    Kubelet(ControlPlane plane, Containers containers, Path directory) throws IOException {
        this.plane = plane;
        this.containers = containers;
        this.directory = Files.createDirectory(directory);
        String hosts = IntStream.range(0, ControlPlane.PODS)
                .mapToObj(pod -> ControlPlane.address(pod) + " hsm-" + pod + ".hsm-nodes.hsm.svc.cluster.local\n")
                .collect(Collectors.joining(
                        "", "127.0.0.1 localhost\n", ControlPlane.address(0) + " hsm.hsm.svc hsm-admin.hsm.svc\n"));
        Files.setAttribute(Files.writeString(directory.resolve("hosts"), hosts), "unix:mode", 0644);
    }

    /** The options for a container that is no node. The Services lead to {@code hsm-0}. */
    List<String> network() {
        return network(plane.network());
    }

    private List<String> network(String namespace) {
        return List.of("--network=ns:" + namespace, "--volume=" + directory.resolve("hosts") + ":/etc/hosts:ro");
    }

    /** Does its work until the condition holds. */
    void runUntil(Callable<Boolean> condition) {
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(2))
                .conditionEvaluationListener(new ConditionEvaluationListener<Boolean>() {
                    @Override
                    public void conditionEvaluated(EvaluatedCondition<Boolean> evaluated) {}

                    @Override
                    public void onTimeout(TimeoutEvent event) {
                        System.out.println(log("") + plane.shell("kubectl get pods,jobs,pvc,events"));
                    }
                })
                .until(() -> {
                    synchronise();
                    return condition.call();
                });
    }

    /** The output of the pods whose names start with {@code prefix}. */
    String log(String prefix) {
        return named(prefix)
                .flatMap(pod -> pod.started.stream())
                .map(container -> containers.podman("logs", container))
                .map(result -> result.out() + result.err())
                .collect(Collectors.joining());
    }

    /** The number of pods whose names start with {@code prefix}, and whose logs contain {@code text}. */
    long count(String prefix, String text) {
        return named(prefix)
                .filter(pod -> log(pod.volumes.podName()).contains(text))
                .count();
    }

    boolean isIdle() {
        return pods.isEmpty();
    }

    Result exec(String pod, String command) {
        String container = named(pod).findFirst().orElseThrow().started.getLast();
        return containers.podman(("exec " + container + " " + command).split(" ", -1));
    }

    Path volume(String pod, String name) {
        return named(pod).findFirst().orElseThrow().volumes.directory().resolve(name);
    }

    private Stream<Pod> named(String prefix) {
        return pods.values().stream().filter(pod -> pod.volumes.podName().startsWith(prefix));
    }

    private void synchronise() throws IOException {
        Manifests objects = plane.objects("pods,secrets,configmaps,persistentvolumeclaims");
        Map<String, JsonObject> present = objects.all("Pod").stream()
                .filter(pod -> !pod.getAsJsonObject("metadata").has("deletionTimestamp"))
                .collect(Collectors.toMap(Kubelet::uid, pod -> pod));
        for (String uid : List.copyOf(pods.keySet())) {
            if (!present.containsKey(uid)) {
                pods.remove(uid)
                        .started
                        .forEach(name -> containers
                                .podman("rm", "--force", "--time=0", name)
                                .succeeds());
            }
        }
        String states = containers
                .podman("ps", "--all", "--format", "{{.Names}} {{.Exited}} {{.ExitCode}};")
                .succeeds()
                .out();
        for (JsonObject object : present.values()) {
            if (!pods.containsKey(uid(object))) {
                pods.put(uid(object), admit(object, objects));
            }
            Pod pod = Objects.requireNonNull(pods.get(uid(object)));
            if (pod.volumes.update(objects)) {
                advance(pod, objects, states);
            }
        }
    }

    private Pod admit(JsonObject object, Manifests objects) throws IOException {
        JsonObject spec = object.getAsJsonObject("spec");
        Path root = Files.createDirectory(directory.resolve(uid(object)));
        for (JsonElement volume : list(spec, "volumes")) {
            if (volume.getAsJsonObject().get("persistentVolumeClaim") instanceof JsonObject claim) {
                Path disk = directory.resolve(uid(objects.get(
                        "PersistentVolumeClaim", claim.get("claimName").getAsString())));
                PodVolumes.createDirectory(disk, spec);
                Files.createSymbolicLink(root.resolve(at(volume, "name").getAsString()), disk);
            }
        }
        PodVolumes volumes = PodVolumes.create(root, at(object, "metadata.name").getAsString(), spec);
        for (JsonElement volume : list(spec, "volumes")) {
            if (volume.getAsJsonObject().has("projected")) {
                String token = plane.shell(
                        "kubectl create token " + spec.get("serviceAccountName").getAsString());
                volumes.write(
                        at(volume, "name").getAsString(),
                        Map.of(
                                "token", token.getBytes(UTF_8),
                                "namespace",
                                        at(object, "metadata.namespace")
                                                .getAsString()
                                                .getBytes(UTF_8),
                                "ca.crt", Files.readAllBytes(plane.directory().resolve("certs/apiserver.crt"))),
                        0644);
            }
        }
        return new Pod(volumes);
    }

    private void advance(Pod pod, Manifests objects, String states) throws IOException {
        String name = pod.volumes.podName();
        boolean isNode = name.matches("hsm-\\d");
        if (!pod.started.isEmpty() && !states.contains(pod.started.getLast() + " true 0;")) {
            if (states.contains(pod.started.getLast() + " true")) {
                assertThat(isNode).as(() -> name + " has failed: " + log(name)).isFalse();
                containers.podman("start", pod.started.getLast()).succeeds();
            }
            return;
        }
        List<JsonElement> all = new ArrayList<>(list(pod.volumes.pod(), "initContainers"));
        all.addAll(list(pod.volumes.pod(), "containers"));
        if (pod.started.size() < all.size()) {
            JsonObject next = all.get(pod.started.size()).getAsJsonObject();
            pod.started.add("c" + pod.volumes.directory().getFileName() + "-" + pod.started.size());
            List<String> options = Containers.options(pod.volumes, next, objects);
            options.addAll(isNode ? network(plane.network(Integer.parseInt(name.substring(4)))) : network());
            options.addAll(List.of(
                    "--detach",
                    "--name=" + pod.started.getLast(),
                    "--env=KUBERNETES_SERVICE_HOST=" + ControlPlane.ADDRESS,
                    "--env=KUBERNETES_SERVICE_PORT=6443"));
            containers.run(options, Containers.strings(list(next, "args"))).succeeds();
        }
    }

    private static String uid(JsonObject object) {
        return at(object, "metadata.uid").getAsString();
    }
}
