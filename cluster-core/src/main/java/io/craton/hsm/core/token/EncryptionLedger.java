package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Counts the AES-GCM encryptions reserved for each key of a token, across all nodes. Keys are identified by a
 * fingerprint of their value, so a copy or a re-import shares the count of the original. When there are too many keys,
 * the least used are evicted, and every unknown key is assumed to have the highest evicted count. A count can therefore
 * be too high, but never too low. Immutable.
 *
 * <p>The entry {@link #ANY_KEY} counts {@linkplain SharedBlock shared blocks}. It is added to the count of every key,
 * so the sum is an upper bound for the encryptions of a key from blocks of both kinds.
 *
 * @param used reserved encryptions by fingerprint; all are above {@code floor}
 * @param floor the count assumed for all other keys
 */
public record EncryptionLedger(PSortedMap<Octets, Long> used, long floor) {
    public static final EncryptionLedger EMPTY = new EncryptionLedger(TreePMap.empty(), 0);

    /** Stands for all keys in a reservation. No key has this fingerprint. */
    public static final Octets ANY_KEY = Octets.wrap(new byte[16]);

    /** Shared blocks together take at most this fraction (1/n) of the limit. */
    private static final int SHARED_DIVISOR = 16;

    /**
     * One block is at most this fraction (1/n) of a key's remaining encryptions, unless that is below the minimum block
     * size.
     */
    private static final int REMAINDER_DIVISOR = 8;

    /** The fraction (1/n) of the keys that is evicted at once. */
    private static final int EVICTION_DIVISOR = 8;

    /** Whether the operation invokes the authenticated encryption function. GMAC does so with an empty plaintext. ChaCha20 has the same limit, because its nonces are as short. */
    public static boolean isCounted(Operation operation, Mechanism mechanism) {
        return switch (mechanism.algorithm()) {
            case AES_GCM, CHACHA20_POLY1305 -> operation == Operation.ENCRYPT || operation == Operation.WRAP;
            case AES_GMAC -> operation == Operation.SIGN;
            default -> false;
        };
    }

    public long usedBy(Octets key) {
        return used.getOrDefault(key, floor);
    }

    private long left(long count, long limit) {
        return limit - count - usedBy(ANY_KEY);
    }

    /** Whether nothing more can be reserved for the key. This is permanent. */
    public boolean isExhausted(Octets key, long limit) {
        return left(usedBy(key), limit) <= 0;
    }

    /**
     * The keys that must not use a shared block, because it would take them over the limit. This ledger must already
     * count the block. Empty if the block is unusable because these keys are too many, or not all known.
     */
    public Optional<List<Octets>> exhaustedKeys(long limit) {
        long ceiling = left(0, limit);
        List<Octets> keys = used.entrySet().stream()
                .filter(key -> key.getValue() >= ceiling)
                .map(Map.Entry::getKey)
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
     * @param maxKeys the number of keys above which some are evicted
     */
    public EncryptionLedger with(Octets key, long total, int maxKeys) {
        EncryptionLedger next = new EncryptionLedger(used.plus(key, total), floor);
        return next.used.size() > maxKeys ? next.withoutTheLeastUsed() : next;
    }

    /** A ledger in which no count is below that in this one or in {@code other}. */
    EncryptionLedger atLeast(EncryptionLedger other) {
        EncryptionLedger next = this;
        if (other.floor > floor) {
            List<Octets> covered = used.keySet().stream()
                    .filter(key -> usedBy(key) <= other.floor)
                    .toList();
            next = new EncryptionLedger(used.minusAll(covered), other.floor);
        }
        for (var key : other.used.entrySet()) {
            if (key.getValue() > next.usedBy(key.getKey())) {
                next = next.with(key.getKey(), key.getValue(), TokenLimits.MAX_COUNTED_KEYS);
            }
        }
        return next;
    }

    private EncryptionLedger withoutTheLeastUsed() {
        long highest = used.values().stream()
                .sorted()
                .skip(used.size() / EVICTION_DIVISOR)
                .findFirst()
                .orElse(floor);
        PSortedMap<Octets, Long> kept = TreePMap.empty();
        for (var key : used.entrySet()) {
            kept = key.getValue() > highest ? kept.plus(key.getKey(), key.getValue()) : kept;
        }
        return new EncryptionLedger(kept, highest);
    }
}
