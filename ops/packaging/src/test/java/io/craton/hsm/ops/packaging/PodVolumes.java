package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The volumes of a pod as directories, laid out as the kubelet does it. */
record PodVolumes(Path directory, String podName, JsonObject pod) {
    record Mount(Path source, String target, boolean readOnly) {}

    /** Creates the directories that are missing. Those that it creates belong to the pod's {@code fsGroup} if root runs it. */
    static PodVolumes create(Path directory, String podName, JsonObject pod) {
        for (JsonElement volume : list(pod, "volumes")) {
            createDirectory(directory.resolve(at(volume, "name").getAsString()), pod);
        }
        createDirectory(directory.resolve("data"), pod);
        return new PodVolumes(directory, podName, pod);
    }

    static void createDirectory(Path path, JsonObject pod) {
        if (!Files.exists(path)) {
            Result.of("install", "-d", "-m", "2775", path.toString()).succeeds();
            JsonElement group = pod.getAsJsonObject("securityContext").get("fsGroup");
            Result.of("chgrp", String.valueOf(group), path.toString());
        }
    }

    /** Writes the ConfigMaps and Secrets in {@code objects}. Returns false if one that is not optional is missing. */
    boolean update(Manifests objects) throws IOException {
        for (JsonElement element : list(pod, "volumes")) {
            JsonObject volume = element.getAsJsonObject();
            String name = volume.get("name").getAsString();
            if (volume.has("configMap")) {
                write(
                        name,
                        objects.entries(
                                "ConfigMap", at(volume, "configMap.name").getAsString()),
                        0644);
            } else if (volume.has("secret")) {
                JsonObject source = volume.getAsJsonObject("secret");
                Map<String, byte[]> entries =
                        objects.entries("Secret", source.get("secretName").getAsString());
                Map<String, byte[]> files = source.has("items") ? new TreeMap<>() : entries;
                for (JsonElement item : list(source, "items")) {
                    files.put(
                            at(item, "path").getAsString(),
                            entries.get(at(item, "key").getAsString()));
                }
                if ((files.isEmpty() || files.values().stream().anyMatch(Objects::isNull)) && !source.has("optional")) {
                    return false;
                }
                write(name, files, source.get("defaultMode").getAsInt() | 0440);
            }
        }
        return true;
    }

    /** Replaces all files of a volume at once. */
    void write(String volume, Map<String, byte[]> files, int mode) throws IOException {
        Path root = directory.resolve(volume);
        Path version = root.resolve(".."
                + files.entrySet().stream()
                        .map(it -> it.getKey() + Arrays.hashCode(it.getValue()))
                        .toList()
                        .hashCode());
        if (!Files.exists(version)) {
            Files.setAttribute(Files.createDirectory(version), "unix:mode", 02755);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Files.setAttribute(Files.write(version.resolve(file.getKey()), file.getValue()), "unix:mode", mode);
            }
        }
        Path link = Files.createSymbolicLink(root.resolve("..next"), version.getFileName());
        Files.move(link, root.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
        for (String name : files.keySet()) {
            if (!Files.isSymbolicLink(root.resolve(name))) {
                Files.createSymbolicLink(root.resolve(name), Path.of("..data", name));
            }
        }
    }

    List<Mount> mounts(JsonElement container) throws IOException {
        List<Mount> mounts = new ArrayList<>();
        for (JsonElement element : list(container, "volumeMounts")) {
            JsonObject mount = element.getAsJsonObject();
            Path source = directory.resolve(mount.get("name").getAsString());
            if (mount.has("subPathExpr")) {
                source = source.resolve(expand(mount.get("subPathExpr").getAsString()));
            }
            mounts.add(new Mount(source.toRealPath(), mount.get("mountPath").getAsString(), mount.has("readOnly")));
        }
        return mounts;
    }

    Map<String, String> environment(JsonElement container, Manifests objects) {
        Map<String, String> environment = new TreeMap<>();
        for (JsonElement variable : list(container, "env")) {
            String name = at(variable, "name").getAsString();
            if (variable.getAsJsonObject().has("value")) {
                environment.put(name, expand(at(variable, "value").getAsString()));
            } else if (at(variable, "valueFrom").getAsJsonObject().get("secretKeyRef") instanceof JsonObject source) {
                byte[] value = objects.entries("Secret", source.get("name").getAsString())
                        .get(source.get("key").getAsString());
                environment.compute(name, (_, _) -> value == null ? null : new String(value, UTF_8));
            } else {
                environment.put(name, podName);
            }
        }
        return environment;
    }

    private String expand(String text) {
        return text.replace("$(POD_NAME)", podName);
    }
}
