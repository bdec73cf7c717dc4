package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.Wording;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.raft.StorageStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reports the damaged and stopped replicas of this node, and its recent repairs. */
record StorageCheck(String node, Path dataDirectory) {
    /** A repair takes seconds. Its alert lasts longer, so that monitoring systems see it: the disk may be failing. */
    static final Duration AFTER_REPAIR = Duration.ofMinutes(15);

    List<Finding> ofReplicas(StorageStatus storage, Instant now) {
        List<Finding> found = new ArrayList<>();
        storage.faults().forEach(fault -> found.add(finding(AlertKind.STORAGE_FAULT, fault)));
        for (StorageStatus.Rebuild rebuild : storage.rebuilds()) {
            if (rebuild.finished().isEmpty()) {
                found.add(finding(AlertKind.STORAGE_FAULT, rebuild.describe()));
            } else if (isRecent(rebuild.finished().get(), now)) {
                found.add(finding(AlertKind.STORAGE_REPAIRED, rebuild.describe()));
            }
        }
        return found;
    }

    /** The small files that were found damaged and written again. */
    List<Finding> ofFiles(Instant now) {
        return Stream.of(dataDirectory, dataDirectory.resolve("raft"), dataDirectory.resolve("audit"))
                .map(directory -> directory.toFile().listFiles((_, name) -> name.endsWith(CheckedFile.DAMAGED_SUFFIX)))
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .filter(file -> isRecent(Instant.ofEpochMilli(file.lastModified()), now))
                .sorted()
                .map(file -> finding(AlertKind.STORAGE_REPAIRED, "a damaged file was replaced, and is kept as " + file))
                .toList();
    }

    private static boolean isRecent(Instant repair, Instant now) {
        return Duration.between(repair, now).abs().compareTo(AFTER_REPAIR) < 0;
    }

    private Finding finding(AlertKind kind, String line) {
        return Finding.local(kind, node, Wording.capitalized(line) + ".");
    }
}
