package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Where the machine with a cluster's CAs keeps the cluster's files. */
public sealed interface Layout permits Home, Installation {
    /** The directory that has the keys of the CAs below it, and is locked while they are used. */
    Path secrets();

    /** The directory with a CA's key and records. Operators get their files there too. */
    Path directory(Purpose purpose);

    Authority authority(Purpose purpose, InstantSource clock);

    /** The names of the known nodes, in order. */
    List<String> nodes();

    /** The directory with a node's configuration and certificate. For a node on another machine, it has copies. */
    Path nodeDirectory(String name);

    /** Where the directories of former nodes are kept. */
    default Path removed() {
        return secrets().resolve("removed");
    }

    /** The access to a file in a {@link #nodeDirectory}. */
    FileAccess access(NodeFile file, Path nodeDirectory);
}
