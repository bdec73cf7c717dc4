package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.packaging.Manifests.at;
import static io.craton.hsm.ops.packaging.Manifests.list;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The volumes of a pod as directories, laid out as the kubelet does it. */
record PodVolumes(Path directory, String podName, JsonObject pod) {
    record Mount(Path source, String target, boolean readOnly) {}

    /** Creates the volumes with the ConfigMaps and Secrets in {@code objects}. The files belong to this process. */
    static PodVolumes create(Path directory, String podName, JsonObject pod, Manifests objects) throws IOException {
        for (JsonElement element : list(pod, "volumes")) {
            JsonObject volume = element.getAsJsonObject();
            Path root =
                    Files.createDirectories(directory.resolve(volume.get("name").getAsString()));
            if (volume.has("configMap")) {
                write(root, entries(objects, "ConfigMap", at(volume, "configMap.name")));
            } else if (volume.has("secret")) {
                write(root, entries(objects, "Secret", at(volume, "secret.secretName")));
            }
        }
        Files.createDirectories(directory.resolve("data"));
        return new PodVolumes(directory, podName, pod);
    }

    static Map<String, byte[]> entries(Manifests objects, String kind, JsonElement name) {
        Map<String, byte[]> entries = new TreeMap<>();
        objects.get(kind, name.getAsString()).getAsJsonObject("data").asMap().forEach((key, value) -> {
            String text = value.getAsString();
            entries.put(key, kind.equals("Secret") ? Base64.getDecoder().decode(text) : text.getBytes(UTF_8));
        });
        return entries;
    }

    private static void write(Path root, Map<String, byte[]> files) throws IOException {
        Path version = Files.createDirectory(root.resolve("..1"));
        Files.createSymbolicLink(root.resolve("..data"), version.getFileName());
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.setAttribute(Files.write(version.resolve(file.getKey()), file.getValue()), "unix:mode", 0400);
            Files.createSymbolicLink(root.resolve(file.getKey()), Path.of("..data", file.getKey()));
        }
    }

    /** Applies the volumes' modes and the pod's {@code fsGroup}. Needs root. */
    void applyOwnership() {
        for (JsonElement element : list(pod, "volumes")) {
            JsonObject volume = element.getAsJsonObject();
            int mode = volume.has("secret") ? at(volume, "secret.defaultMode").getAsInt() | 0440 : 0644;
            String root = directory.resolve(volume.get("name").getAsString()).toString();
            Result.of("find", root, "-type", "f", "-exec", "chmod", Integer.toOctalString(mode), "{}", "+")
                    .succeeds();
        }
        Result.of("chgrp", "-hR", at(pod, "securityContext.fsGroup").getAsString(), directory.toString())
                .succeeds();
        Result.of("find", directory.toString(), "-type", "d", "-exec", "chmod", "2775", "{}", "+")
                .succeeds();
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

    String expand(String text) {
        return text.replace("$(POD_NAME)", podName);
    }
}
