package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.BootstrapFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides when the node of a pod may start, and whether it takes part in creating the cluster ({@code docs/adr/0068}).
 *
 * <p>An empty volume gets a random ID. It gets the {@code founding} marker only if the cluster's Secret lists this ID,
 * and the ID is deleted before the node starts. A volume that replaces a lost one is therefore never a founder. Its node
 * starts once another pod has data, and has no vote until it has copied that data.
 *
 * <p>The other pods' answers are not authenticated. They can hold a pod back or start it without a vote, but never
 * create the marker.
 *
 * @param data {@code node.data-directory}
 * @param secret where the cluster's Secret is mounted; empty until the Secret exists
 * @param members the names of all pods
 * @param peers asks the other pods
 */
record Bootstrap(Path data, Path secret, Set<String> members, Supplier<Collection<Volume>> peers) {
    /** The content of the entry {@link ClusterSecrets#FOUNDERS} for the IDs of the volumes, by pod. */
    static String founders(Map<String, String> ids) {
        return ids.entrySet().stream()
                .map(id -> id.getKey() + " " + id.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Gives an empty volume its ID, unless it has one. */
    Volume volume() {
        if (Files.exists(data.resolve("raft/identity")) || Files.exists(data.resolve("raft/founding"))) {
            return new Volume.Used();
        }
        if (!Files.exists(idFile())) {
            SafeFiles.directory(data, FileAccess.PRIVATE);
            SafeFiles.write(idFile(), UUID.randomUUID().toString(), FileAccess.PRIVATE);
        }
        return new Volume.Empty(SafeFiles.readText(idFile()));
    }

    /**
     * Copies entries of the Secret into {@code directory}. The node gets copies, so that it sees no key of another node,
     * and so that deleting the Secret does not take the cluster key from running pods.
     *
     * @return what has to be waited for; empty if they were copied
     */
    Optional<String> copy(List<String> entries, Path directory) {
        if (!Files.exists(secret.resolve(ClusterSecrets.FOUNDERS))) {
            return Optional.of(
                    "Waiting for the cluster's Secret. The log of the Job \"setup\" says why it is missing.");
        }
        // The kubelet replaces this directory as a whole.
        Path version;
        try {
            version = secret.resolve(ClusterSecrets.FOUNDERS).toRealPath();
        } catch (IOException e) {
            throw SafeFiles.failure("read", secret, e);
        }
        List<String> missing = entries.stream()
                .filter(name -> !Files.exists(version.resolveSibling(name)))
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of("Waiting for " + String.join(", ", missing) + " in the cluster's Secret.");
        }
        for (String name : entries) {
            SafeFiles.write(directory.resolve(name), SafeFiles.read(version.resolveSibling(name)), FileAccess.PRIVATE);
        }
        return Optional.empty();
    }

    /** Prepares the volume, once the Secret exists. Returns what has to be waited for; empty if the node may start. */
    Optional<String> admit() {
        if (volume() instanceof Volume.Empty(String id)) {
            Map<String, String> founders = SafeFiles.readText(secret.resolve(ClusterSecrets.FOUNDERS))
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toMap(words -> words[0], words -> words[words.length - 1]));
            if (founders.containsValue(id)) {
                if (!founders.keySet().equals(members)) {
                    return Optional.of("The cluster is being created with " + founders.size()
                            + " nodes. Set replicas to this number until they are ready.");
                }
                BootstrapFile.write(data, FileAccess.PRIVATE);
            } else if (!peers.get().contains(new Volume.Used())) {
                return Optional.of(
                        "The cluster was created before, but this volume is empty. Waiting for a pod with data."
                                + " If all volumes are lost, see \"Recover\" in docs/install/kubernetes.md.");
            }
        }
        SafeFiles.delete(idFile());
        return Optional.empty();
    }

    private Path idFile() {
        return data.resolve("empty-volume");
    }
}
