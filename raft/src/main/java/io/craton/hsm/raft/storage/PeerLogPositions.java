package io.craton.hsm.raft.storage;

import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.Checksummed;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.proto.PeerMemoryProto;
import io.craton.hsm.raft.GroupId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last known positions of the other nodes' logs, in the file {@code peers} of the Raft directory. Losing it loses
 * only evidence, so a disk that fails here stops nothing. Thread-safe; only {@link #save} blocks.
 */
public final class PeerLogPositions {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLogPositions.class);

    /** Enough for 10 000 pairs of a group and a present or former member. */
    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private final Map<String, Long> held = new ConcurrentSkipListMap<>();
    private final Set<String> forked = new ConcurrentSkipListSet<>();

    /** Guarded by this, like the next field. */
    private PeerMemoryProto saved = PeerMemoryProto.getDefaultInstance();

    private boolean isFailing;

    private PeerLogPositions(Path file) {
        this.file = file;
    }

    /** Ignores a damaged file: a wrong number in it would accuse a healthy node. */
    public static PeerLogPositions load(DataDirectory directory) {
        PeerLogPositions memory = new PeerLogPositions(directory.root().resolve("peers"));
        if (Files.exists(memory.file)) {
            try (InputStream in = Files.newInputStream(memory.file)) {
                byte[] content = Checksummed.unwrap(in.readNBytes(MAX_BYTES))
                        .orElseThrow(() -> new DamagedException("the checksum is wrong"));
                PeerMemoryProto found = Check.parse(PeerMemoryProto.parser(), content, MAX_BYTES, "the file");
                memory.held.putAll(found.getHeldMap());
                memory.forked.addAll(found.getForkedList());
                memory.saved = found;
            } catch (IOException | CorruptRecordException e) {
                LOG.warn("ignoring {}, which is written again: {}", memory.file, e.getMessage());
            }
        }
        return memory;
    }

    /** The highest committed entry that {@code node} is known to have stored; -1 if none. */
    public long held(GroupId group, String node) {
        return held.getOrDefault(group + "/" + node, -1L);
    }

    public void remember(GroupId group, String node, long committedIndex) {
        held.merge(group + "/" + node, committedIndex, Math::max);
    }

    /** Call when this node has lost its own replica. What it knew may belong to a history that no node has any more. */
    public void forget(GroupId group) {
        held.keySet().removeIf(key -> key.startsWith(group + "/"));
    }

    public boolean isForked(GroupId group) {
        return forked.contains(group.toString());
    }

    /** Permanent for this directory. Returns false if it was already known. */
    public boolean markForked(GroupId group) {
        return forked.add(group.toString());
    }

    /** Replaces the file atomically, if anything has changed. Logs a failure; the next call tries again. */
    public synchronized void save() {
        PeerMemoryProto now = PeerMemoryProto.newBuilder()
                .putAllHeld(held)
                .addAllForked(forked)
                .build();
        if (now.equals(saved)) {
            return;
        }
        try {
            Disk.REAL.replace(file, Checksummed.wrap(now.toByteArray()));
            saved = now;
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("cannot write {}: {}", file, e.toString());
            }
            isFailing = true;
        }
    }
}
