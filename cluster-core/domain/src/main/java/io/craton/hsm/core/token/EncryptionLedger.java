package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.table.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the AES-GCM encryptions reserved for each key of a token, across all nodes. Keys are identified by a
 * fingerprint of their value, so a copy or a re-import shares the count of the original. When there are too many keys,
 * the least used is evicted, and every unknown key is assumed to have the highest evicted count. A count can therefore
 * be too high, but never too low. Immutable.
 *
 * <p>The entry {@link #ANY_KEY} counts shared blocks. It is added to the count of every key,
 * so the sum is an upper bound for the encryptions of a key from blocks of both kinds.
 *
 * @param counts reserved encryptions by salted fingerprint
 * @param byCount the fingerprints, by their count followed by their salted form
 * @param floor the least count of every key
 */
public record EncryptionLedger(Salt salt, Table<Octets, Long> counts, Table<Octets, Octets> byCount, long floor) {
    public static final EncryptionLedger EMPTY = empty(Salt.NONE);

    /** Stands for all keys in a reservation. No key has this fingerprint. */
    public static final Octets ANY_KEY = Octets.wrap(new byte[16]);

    /** Shared blocks together take at most this fraction (1/n) of the limit. */
    private static final int SHARED_DIVISOR = 16;

    /**
     * One block is at most this fraction (1/n) of a key's remaining encryptions, unless that is below the minimum block
     * size.
     */
    private static final int REMAINDER_DIVISOR = 8;

    static EncryptionLedger empty(Salt salt) {
        return new EncryptionLedger(
                salt,
                TokenTable.ENCRYPTIONS.keyedBy(Octets::toByteArray, Octets::wrap),
                TokenTable.ENCRYPTIONS_BY_COUNT.keyedBy(Octets::toByteArray, Octets::wrap),
                0);
    }

    /** @param used reserved encryptions by fingerprint */
    public static EncryptionLedger of(Map<Octets, Long> used, long floor) {
        EncryptionLedger all = EMPTY.withFloor(floor);
        for (var key : used.entrySet()) {
            all = all.with(key.getKey(), key.getValue(), used.size());
        }
        return all;
    }

    /** Reads all counts above the floor, by fingerprint. */
    public SortedMap<Octets, Long> used() {
        SortedMap<Octets, Long> all = new TreeMap<>();
        byCount.from(rank(floor + 1, Octets.EMPTY)).forEach(it -> all.put(it.getValue(), countIn(it.getKey())));
        return all;
    }

    /** Whether the operation invokes the authenticated encryption function. GMAC does so with an empty plaintext. ChaCha20 has the same limit, because its nonces are as short. */
    public static boolean isCounted(Operation operation, Mechanism mechanism) {
        return switch (mechanism.algorithm()) {
            case AES_GCM, CHACHA20_POLY1305 -> operation == Operation.ENCRYPT || operation == Operation.WRAP;
            case AES_GMAC -> operation == Operation.SIGN;
            default -> false;
        };
    }

    public long usedBy(Octets key) {
        return Math.max(floor, counts.find(hidden(key)).orElse(0L));
    }

    private long left(long count, long limit) {
        return limit - count - usedBy(ANY_KEY);
    }

    /** Whether nothing more can be reserved for the key. This is permanent. */
    public boolean isExhausted(Octets key, long limit) {
        return left(usedBy(key), limit) <= 0;
    }

    public boolean isAnyExhausted(long limit) {
        return !byCount.isEmpty()
                && byCount.from(rank(left(0, limit), Octets.EMPTY)).findAny().isPresent();
    }

    /**
     * The keys that must not use a shared block, because it would take them over the limit. This ledger must already
     * count the block. Empty if the block is unusable because these keys are too many, or not all known.
     */
    public Optional<List<Octets>> exhaustedKeys(long limit) {
        long ceiling = left(0, limit);
        List<Octets> keys = byCount.from(rank(ceiling, Octets.EMPTY))
                .limit(TokenLimits.MAX_EXHAUSTED_KEYS + 1)
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
        return floor < ceiling && keys.size() <= TokenLimits.MAX_EXHAUSTED_KEYS ? Optional.of(keys) : Optional.empty();
    }

    /**
     * Reserves the next block for a node. Within limits, its size equals the key's count so far, so rarely used keys
     * waste little.
     */
    static Decision<TokenEvent> reserve(TokenState state, TokenCommand.ReserveEncryptions it) {
        EncryptionLedger ledger = state.encryptions();
        long first = ledger.usedBy(it.key());
        boolean isShared = it.key().equals(ANY_KEY);
        long left = isShared ? it.limit() / SHARED_DIVISOR - first : ledger.left(first, it.limit());
        if (left <= 0) {
            return Decision.refused(Fault.KEY_EXHAUSTED);
        }
        long wanted = isShared
                ? 0
                : Math.min(
                        first - ledger.floor(), Math.min(TokenLimits.MAX_ENCRYPTION_BLOCK, left / REMAINDER_DIVISOR));
        long count = Math.min(left, Math.max(TokenLimits.MIN_ENCRYPTION_BLOCK, wanted));
        return Decision.accepted(new TokenEvent.EncryptionsReserved(it.key(), first, count), Result.NOTHING);
    }

    /**
     * @param total the new, higher count of the key
     * @param maxKeys the number of keys above which one is evicted
     */
    public EncryptionLedger with(Octets key, long total, int maxKeys) {
        Octets hidden = hidden(key);
        Table<Octets, Octets> rest =
                counts.find(hidden).map(it -> byCount.minus(rank(it, hidden))).orElse(byCount);
        EncryptionLedger next =
                new EncryptionLedger(salt, counts.plus(hidden, total), rest.plusNew(rank(total, hidden), key), floor);
        return next.counts.size() > maxKeys ? next.withoutTheLeastUsed() : next;
    }

    /** A ledger in which no count is below that in this one or in {@code other}. */
    EncryptionLedger atLeast(EncryptionLedger other) {
        EncryptionLedger next = withFloor(other.floor);
        for (var key : other.used().entrySet()) {
            if (key.getValue() > next.usedBy(key.getKey())) {
                next = next.with(key.getKey(), key.getValue(), TokenLimits.MAX_COUNTED_KEYS);
            }
        }
        return next;
    }

    private EncryptionLedger withoutTheLeastUsed() {
        Map.Entry<Octets, Octets> least = byCount.stream().findFirst().orElseThrow();
        return new EncryptionLedger(salt, counts.minus(hidden(least.getValue())), byCount.minus(least.getKey()), floor)
                .withFloor(countIn(least.getKey()));
    }

    private EncryptionLedger withFloor(long least) {
        return new EncryptionLedger(salt, counts, byCount, Math.max(floor, least));
    }

    private Octets hidden(Octets key) {
        return Octets.wrap(salt.hide(key.toByteArray()));
    }

    private static Octets rank(long count, Octets hidden) {
        return Octets.wrap(ByteBuffer.allocate(Long.BYTES + hidden.length())
                .putLong(count)
                .put(hidden.toByteArray())
                .array());
    }

    private static long countIn(Octets rank) {
        return ByteBuffer.wrap(rank.toByteArray()).getLong();
    }
}
