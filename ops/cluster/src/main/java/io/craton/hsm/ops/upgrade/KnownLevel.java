package io.craton.hsm.ops.upgrade;

import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.formats.file.CheckedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The cluster level known to this node. It is stored in the data directory, so that an older build refuses to start
 * before it reads data that it may not understand. Thread-safe.
 */
public final class KnownLevel {
    private static final int MAX_BYTES = 16;

    private final CheckedFile file;

    /** Written while holding this object's lock, after the file has been written. */
    private volatile ClusterLevel known;

    private KnownLevel(CheckedFile file, ClusterLevel known) {
        this.file = file;
        this.known = known;
    }

    /** @throws IOException with a one-line message if the file is unreadable or the level is too high for this build */
    public static KnownLevel open(Path dataDirectory) throws IOException {
        CheckedFile file = new CheckedFile(dataDirectory.resolve("cluster-level"));
        ClusterLevel known = file.read(MAX_BYTES)
                .map(text -> new ClusterLevel(Integer.parseInt(new String(text, StandardCharsets.US_ASCII).strip())))
                .orElse(ClusterLevel.NONE);
        KnownLevel level = new KnownLevel(file, known);
        if (level.isUnsupported()) {
            throw new IOException(level.refusal());
        }
        return level;
    }

    public ClusterLevel get() {
        return known;
    }

    /** @throws IOException if the level cannot be stored; the known level then stays unchanged */
    synchronized void learn(ClusterLevel agreed) throws IOException {
        if (agreed.level() > known.level()) {
            file.write((agreed.level() + "\n").getBytes(StandardCharsets.US_ASCII));
            known = agreed;
        }
    }

    boolean isUnsupported() {
        return known.level() > BuildLevel.get();
    }

    String refusal() {
        return "the cluster is at level " + known.level() + ", but this build supports only level " + BuildLevel.get()
                + ": upgrade this node to the version that the other nodes run";
    }
}
