package io.craton.hsm.core.memory;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.util.HashMap;
import java.util.Map;

/**
 * An estimate of the disk and the heap that a token takes, or of how much a change adds. All numbers are bytes,
 * and negative where a change frees memory. It is computed from the state alone, so every leader gets the same result.
 *
 * @param byCreator the stored objects, by the application or operator that created them
 * @param ownBytes the stored counters, statistics and states of keys, and objects without a known creator
 * @param heapBytes what the leader keeps on its heap, except the processes
 * @param byOwner the processes with their sessions, logins and results
 */
public record TokenFootprint(Map<KeyUser, Long> byCreator, long ownBytes, long heapBytes, Map<OwnerId, Long> byOwner) {
    /** The key and the seal of an object's record, its entries in the index, and its totals. */
    private static final int OBJECT_BYTES = 512;

    /** A snapshot is due after this much work, counted in bytes. A larger head raises it to its own size. */
    public static final int UNSAVED_BYTES = 1 << 20;

    private static final int ENCRYPTION_COUNT_BYTES = 160;

    /** A history, limit, state or version of a key, or the daily counts of a user. */
    private static final int RECORD_BYTES = 1024;

    /** The record of a public key or certificate, with its entries in the indexes. */
    private static final int PART_BYTES = 256;

    /** An entry in the device ledger, with its label and the name of its device. */
    private static final int DEVICE_KEY_BYTES = 384;

    /** A process with its nodes and its first results, so that a call that receives its answers adds nothing. */
    private static final int PROCESS_BYTES = 3 * 1024;

    private static final int INCLUDED_RESULTS = 8;

    /** A session, a result or a login for one use. They are equal, so that closing a session never adds anything. */
    private static final int ENTRY_BYTES = 256;

    public static TokenFootprint of(TokenState state) {
        return between(TokenState.blank(state.slot()), state);
    }

    public static TokenFootprint between(TokenState before, TokenState after) {
        Map<KeyUser, Long> byCreator = new HashMap<>();
        long own = recordBytes(after) - recordBytes(before);
        own += addObjects(byCreator, before, -1) + addObjects(byCreator, after, 1);
        Map<OwnerId, Long> byOwner = new HashMap<>();
        if (before.applications() != after.applications()) {
            addProcesses(byOwner, before, -1);
            addProcesses(byOwner, after, 1);
        }
        byCreator.values().removeIf(bytes -> bytes == 0);
        byOwner.values().removeIf(bytes -> bytes == 0);
        return new TokenFootprint(byCreator, own, heapBytes(after) - heapBytes(before), byOwner);
    }

    /** Returns the bytes that belong to no creator. */
    private static long addObjects(Map<KeyUser, Long> byCreator, TokenState state, int sign) {
        long rest =
                (long) OBJECT_BYTES * state.objects().size() + state.counts().bytes();
        for (var share : state.counts().byCreator().entrySet()) {
            long bytes = (long) OBJECT_BYTES * share.getValue().objects()
                    + share.getValue().bytes();
            byCreator.merge(share.getKey(), sign * bytes, Long::sum);
            rest -= bytes;
        }
        return sign * rest;
    }

    private static long heapBytes(TokenState state) {
        long records = (long) state.usage().users().size()
                + state.unattended().map(it -> it.pins().size()).orElse(0);
        long stored =
                (long) OBJECT_BYTES * state.objects().size() + state.counts().bytes();
        return records * RECORD_BYTES
                + (long) state.lifecycles().devices().pending().size() * DEVICE_KEY_BYTES
                + Math.min(UNSAVED_BYTES, 2 * stored);
    }

    private static long recordBytes(TokenState state) {
        KeyLifecycles keys = state.lifecycles();
        long records = (long) state.usage().histories().size()
                + keys.states().records().size()
                + keys.limits().keys().size()
                + keys.versions().versions().size()
                + keys.versions().deletions().size();
        return records * RECORD_BYTES
                + (long) keys.devices().live().size() * DEVICE_KEY_BYTES
                + (long) keys.parts().records().size() * PART_BYTES
                + (long) state.encryptions().counts().size() * ENCRYPTION_COUNT_BYTES;
    }

    private static void addProcesses(Map<OwnerId, Long> byOwner, TokenState state, int sign) {
        state.applications().forEach((id, process) -> byOwner.merge(id.owner(), sign * bytesOf(process), Long::sum));
    }

    private static long bytesOf(ApplicationState process) {
        long entries = (long) process.sessions().size()
                + process.contextLogins().size()
                + Math.max(0, process.results().size() - INCLUDED_RESULTS);
        return PROCESS_BYTES + entries * ENTRY_BYTES;
    }

    /** What is stored in records. */
    public long objectBytes() {
        return ownBytes + byCreator.values().stream().mapToLong(Long::longValue).sum();
    }
}
