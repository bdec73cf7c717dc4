package io.craton.hsm.actors.memory;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The budgets of one node. Thread-safe. */
public final class NodeMemory {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMemory.class);

    /** The heap that a node needs for itself, including the cached part of the Raft logs. */
    private static final long RESERVED_BYTES = 128L << 20;

    /** Rounded up to the sizes of its slots, this fills at most three quarters of the locked memory. */
    private static final long LOCKED_BYTES = 24L << 20;

    /** Up to this much free heap, a budget has its first percentage. Of the rest, it has its second one. */
    private static final long SMALL_HEAP_BYTES = 512L << 20;

    /** The head of a token is encoded in one array. */
    private static final long MAX_GROUP_BYTES = 2L << 30;

    /** Replicated state is on disk several times: in the Raft log, the journal, its snapshots and its checkpoints. */
    private static final int DISK_BYTES_PER_HEAP_BYTE = 8;

    /** The names appear in metrics. The percentages are of the heap that is not reserved; the rest is for garbage. */
    public enum Budget {
        /**
         * The stored objects of all tokens, and what tokens record about keys. Its percentage is of the data disk, which
         * also holds two Raft snapshots and the log. Divided among the groups.
         */
        TOKEN_OBJECTS("token-objects", 20),
        /** What the leaders of tokens keep on the heap, such as recent changes. Divided among the groups. */
        TOKEN_STATE("token-state", 45, 15),
        /** What tokens record about processes: sessions, logins and results. Divided among the groups. */
        TOKEN_SESSIONS("token-sessions", 5),

        /** The sessions on this node, with their objects and unfinished operations. */
        SESSIONS("sessions", 20),

        /** Long requests and replies that are being read, answered or sent. */
        REQUESTS("requests", 8),

        /** Cached token objects, names and searches. A heap of 2 GB has room for an application's 100,000 secret keys. */
        CACHES("caches", 7, 37),

        /** The key material of session objects and cached objects. It is not on the heap. */
        LOCKED("locked", 0);

        private final String id;
        private final int percent;
        private final int percentOfLargeHeap;

        Budget(String id, int percent) {
            this(id, percent, percent);
        }

        Budget(String id, int percent, int percentOfLargeHeap) {
            this.id = id;
            this.percent = percent;
            this.percentOfLargeHeap = percentOfLargeHeap;
        }

        /** @param sizeBytes the size of the heap, or of the data disk */
        public long bytesAt(long sizeBytes) {
            return switch (this) {
                case LOCKED -> LOCKED_BYTES;
                case TOKEN_OBJECTS -> sizeBytes / 100 * percent;
                case TOKEN_STATE, TOKEN_SESSIONS, SESSIONS, REQUESTS, CACHES -> {
                    long free = Math.max(sizeBytes - RESERVED_BYTES, sizeBytes / 4) / 100;
                    long small = Math.min(free, SMALL_HEAP_BYTES / 100);
                    yield small * percent + (free - small) * percentOfLargeHeap;
                }
            };
        }
    }

    /** @param group present for the budgets of tokens */
    public record Report(Budget budget, OptionalInt group, MemoryBudget.Use use) {
        /** For example {@code sessions} or {@code token-objects-g1}. */
        public String name() {
            return group.isPresent() ? budget.id + "-g" + group.getAsInt() : budget.id;
        }
    }

    private final Consensus consensus;
    private final long heapBytes;
    private final long diskBytes;
    private final long storableHeapBytes;
    private final MemoryBudget sessions;
    private final MemoryBudget requests;
    private final MemoryBudget caches;
    private final MemoryBudget locked;

    /** The latest term of each group that this node has led. Guarded by this. */
    private final Map<Integer, GroupMemory> groups = new TreeMap<>();

    private volatile long smallestHeapBytes;
    private volatile long smallestDiskBytes;

    /**
     * @param heapBytes the most heap that this process can get
     * @param diskBytes the size of the file system that holds the data directory, or 0 if it is unknown
     */
    public NodeMemory(Consensus consensus, long heapBytes, long diskBytes) {
        this.consensus = consensus;
        this.heapBytes = heapBytes;
        this.diskBytes = diskBytes > 0 ? diskBytes : heapBytes * DISK_BYTES_PER_HEAP_BYTE;
        this.smallestDiskBytes = this.diskBytes;
        this.storableHeapBytes = diskBytes > 0 ? Math.min(heapBytes, diskBytes / DISK_BYTES_PER_HEAP_BYTE) : heapBytes;
        if (storableHeapBytes < heapBytes) {
            LOG.info(
                    "the data disk limits the budgets of tokens and sessions to those of a heap of {} MiB; a disk of {} MiB would not",
                    storableHeapBytes >> 20,
                    (heapBytes * DISK_BYTES_PER_HEAP_BYTE) >> 20);
        }
        this.smallestHeapBytes = storableHeapBytes;
        this.sessions = ofNode(Budget.SESSIONS, storableHeapBytes);
        this.requests = ofNode(Budget.REQUESTS, heapBytes);
        this.caches = ofNode(Budget.CACHES, heapBytes);
        this.locked = ofNode(Budget.LOCKED, heapBytes);
    }

    private static MemoryBudget ofNode(Budget budget, long heapBytes) {
        long limit = budget.bytesAt(heapBytes);
        return new MemoryBudget(() -> limit);
    }

    /** Any node may have to lead all groups, so the smallest heap or disk of the cluster decides. */
    private MemoryBudget ofGroup(Budget budget) {
        return new MemoryBudget(() -> budget == Budget.TOKEN_OBJECTS
                ? budget.bytesAt(smallestDiskBytes) / consensus.tokenGroups()
                : Math.min(MAX_GROUP_BYTES, budget.bytesAt(smallestHeapBytes) / consensus.tokenGroups()));
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** The part of the heap that counts for tokens and sessions, which must also fit on the data disk. */
    public long storableHeapBytes() {
        return storableHeapBytes;
    }

    /** The smallest {@linkplain #storableHeapBytes() storable heap} among the nodes of the cluster, as far as this node knows. */
    public long smallestHeapBytes() {
        return smallestHeapBytes;
    }

    public void learnSmallestHeap(long bytes) {
        smallestHeapBytes = Math.min(storableHeapBytes, bytes);
    }

    long diskBytes() {
        return diskBytes;
    }

    public void learnSmallestDisk(long bytes) {
        smallestDiskBytes = Math.min(diskBytes, bytes);
    }

    public MemoryBudget requests() {
        return requests;
    }

    /** A new charge for a session or an operation. */
    public FootprintCharge forSession(OwnerId owner, SlotId slot) {
        return new FootprintCharge(sessions.open(owner, slot), locked.open(owner, slot));
    }

    /** A new charge for the objects that are cached because {@code owner} has used them. */
    public FootprintCharge forCachedObjects(OwnerId owner, SlotId slot) {
        return new FootprintCharge(caches.open(owner, slot), locked.open(owner, slot));
    }

    /** A new charge for the keys that {@code owner} has found by name. It shares its room with the owner's cached objects. */
    public MemoryBudget.Charge forCachedNames(OwnerId owner, SlotId slot) {
        return caches.open(owner, slot);
    }

    /** A new charge for cached searches. They belong to no single application. */
    public MemoryBudget.Charge forSearches(SlotId slot) {
        return caches.open(slot, slot);
    }

    /** The budgets of the tokens in a group that this node leads in {@code term}. */
    public synchronized GroupMemory ofTokens(int group, long term, ClusterKey key) {
        GroupMemory known = groups.get(group);
        if (known != null && known.term() == term) {
            return known;
        }
        GroupMemory fresh = new GroupMemory(consensus, group, term, key, this::ofGroup);
        if (known == null || known.term() < term) {
            groups.put(group, fresh);
        }
        return fresh;
    }

    /** The budgets of this node, and of the groups that it leads. Never blocks. */
    public synchronized List<Report> reports() {
        List<Report> reports = new ArrayList<>(List.of(
                new Report(Budget.SESSIONS, OptionalInt.empty(), sessions.use()),
                new Report(Budget.REQUESTS, OptionalInt.empty(), requests.use()),
                new Report(Budget.CACHES, OptionalInt.empty(), caches.use()),
                new Report(Budget.LOCKED, OptionalInt.empty(), locked.use())));
        groups.forEach((group, tokens) -> {
            if (consensus.leader(group).equals(Optional.of(consensus.self()))) {
                reports.add(new Report(
                        Budget.TOKEN_OBJECTS,
                        OptionalInt.of(group),
                        tokens.objects().use()));
                reports.add(new Report(
                        Budget.TOKEN_STATE,
                        OptionalInt.of(group),
                        tokens.state().use()));
                reports.add(new Report(
                        Budget.TOKEN_SESSIONS,
                        OptionalInt.of(group),
                        tokens.sessions().use()));
            }
        });
        return reports;
    }
}
