package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * A {@code CRATON_HOME}: one private directory with the CAs in {@code ca} and {@code operators},
 * and a directory {@code nN} for each node. The nodes of a demo cluster run in these directories. For a cluster on
 * several machines, each has the layout of an {@link Installation}.
 */
public record Home(Path directory) implements Layout {
    /** It is written last, and marks the cluster's files as complete. */
    public Path nameFile() {
        return directory.resolve("cluster.name");
    }

    @Override
    public Path secrets() {
        return directory;
    }

    @Override
    public Path directory(Purpose purpose) {
        return directory.resolve(purpose.stem());
    }

    @Override
    public Authority authority(Purpose purpose, InstantSource clock) {
        return new Authority(purpose, directory(purpose), directory(purpose), FileAccess.PRIVATE, clock);
    }

    @Override
    public List<String> nodes() {
        return SafeFiles.list(directory).stream()
                .filter(entry -> Files.exists(NodeFile.CONFIGURATION.in(entry)))
                .map(entry -> entry.getFileName().toString())
                .toList();
    }

    @Override
    public Path nodeDirectory(String name) {
        return directory.resolve(name);
    }

    @Override
    public FileAccess access(NodeFile file, Path nodeDirectory) {
        return file.isSecret() ? FileAccess.PRIVATE : FileAccess.PUBLIC;
    }
}
