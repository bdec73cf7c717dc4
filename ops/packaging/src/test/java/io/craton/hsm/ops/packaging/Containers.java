package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the image with podman, in a storage of its own and without a network. Needs root. */
final class Containers implements AutoCloseable {
    private static final String RESTRICTIONS = "--read-only --read-only-tmpfs=false --cap-drop=ALL"
            + " --security-opt=no-new-privileges --ulimit=nofile=4096:4096 --ulimit=nproc=4096:4096";

    private final Path storage;
    private final String image;

    Containers(Path storage, Path archive) {
        this.storage = storage;
        podman("load", "--quiet", "--input", archive.toString()).succeeds();
        this.image = podman("images", "--format", "{{.Repository}}:{{.Tag}}")
                .succeeds()
                .out()
                .strip();
    }

    String image() {
        return image;
    }

    Result podman(String... arguments) {
        return podman(List.of(arguments));
    }

    private Result podman(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                "podman",
                "--root=" + storage.resolve("root"),
                "--runroot=" + storage.resolve("run"),
                "--tmpdir=" + storage.resolve("tmp"),
                "--runtime=runc",
                "--cgroup-manager=cgroupfs",
                "--events-backend=none");
        builder.command().addAll(arguments);
        builder.environment().merge("PATH", ":/usr/sbin", String::concat);
        return Result.of(builder);
    }

    /** Runs the image without privileges and with a read-only root file system. */
    Result run(List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(("run " + RESTRICTIONS).split(" ", -1)));
        if (options.stream().noneMatch(option -> option.startsWith("--network"))) {
            command.add("--network=none");
        }
        command.addAll(options);
        command.add(image);
        command.addAll(arguments);
        return podman(command);
    }

    /** The user, environment, memory limit, mounts and command of a container of a pod. */
    static List<String> options(PodVolumes volumes, JsonObject container, Manifests objects) throws IOException {
        JsonElement security = volumes.pod().get("securityContext");
        List<String> options = new ArrayList<>();
        options.add("--user=" + at(security, "runAsUser") + ":" + at(security, "runAsGroup"));
        options.add("--group-add=" + at(security, "fsGroup"));
        if (container.has("resources") && container.getAsJsonObject("resources").has("limits")) {
            String limit = at(container, "resources.limits.memory").getAsString();
            options.add("--memory=" + limit.replace("Mi", "m"));
        }
        volumes.environment(container, objects).forEach((name, value) -> options.add("--env=" + name + "=" + value));
        for (PodVolumes.Mount mount : volumes.mounts(container)) {
            options.add("--volume=" + mount.source() + ":" + mount.target() + (mount.readOnly() ? ":ro" : ""));
        }
        strings(list(container, "command")).forEach(command -> options.add("--entrypoint=" + command));
        return options;
    }

    static List<String> strings(List<JsonElement> elements) {
        return elements.stream().map(JsonElement::getAsString).toList();
    }

    @Override
    public void close() {
        podman("rm", "--all", "--force", "--depend", "--time=0");
        podman("rmi", "--all", "--force");
        // The overlay driver leaves its directory mounted.
        Result.of("umount", storage.resolve("root/overlay").toString());
    }
}
