package io.craton.hsm.formats.query;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.OwnerId;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The names and addresses of the processes that have connected to this node since it started. A token knows only the
 * IDs of its processes. Thread-safe.
 */
public final class ProcessNames {
    /** As many as a token has sessions. Beyond it, the oldest process keeps its name but loses its address. */
    static final int MAX_PROCESSES = 16_384;

    static final int MAX_OWNERS = 4_096;

    private final SequencedMap<ApplicationId, Caller> processes = new LinkedHashMap<>();
    private final SequencedMap<OwnerId, Caller> owners = new LinkedHashMap<>();

    public synchronized void connected(ApplicationId process, Caller caller) {
        processes.putLast(process, caller);
        // A process that started as root and has become another user must not rename its owner.
        OwnerId owner = process.owner();
        owners.putLast(owner, owners.getOrDefault(owner, new Caller(caller.kind(), caller.name(), "")));
        if (processes.size() > MAX_PROCESSES) {
            processes.pollFirstEntry();
        }
        if (owners.size() > MAX_OWNERS) {
            owners.pollFirstEntry();
        }
    }

    public synchronized void ended(ApplicationId process) {
        processes.remove(process);
    }

    /** The source is empty if this node has seen only other processes of the same application. */
    public synchronized Optional<Caller> of(ApplicationId process) {
        return Optional.ofNullable(processes.get(process)).or(() -> Optional.ofNullable(owners.get(process.owner())));
    }
}
