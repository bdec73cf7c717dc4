package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.ops.keyring.unseal.UnsealProtocol.OfferedShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The valid shares that wait for the others, in locked memory. Thread-safe. */
final class SharePool implements AutoCloseable {
    /** Members have different sets only if they missed a switch. The set that came first gives way. */
    static final int MAX_SETS = 8;

    private record Held(Secret text, long expiresNanos) {
        Share share() {
            return text.withBytes(bytes -> {
                try {
                    return Share.parse(bytes);
                } catch (InvalidShareException e) {
                    throw new IllegalStateException("only valid shares are held", e);
                }
            });
        }
    }

    private final Duration lifetime;
    private final LongSupplier nanos;
    private final LinkedHashMap<ShareSet, SortedMap<Integer, Held>> sets = new LinkedHashMap<>();
    private boolean closed;

    SharePool(Duration lifetime, LongSupplier nanos) {
        this.lifetime = lifetime;
        this.nanos = nanos;
    }

    Duration lifetime() {
        return lifetime;
    }

    /**
     * Keeps a copy of a share. A share that is already held keeps the later of the two expiry times.
     *
     * @return whether it is new
     */
    synchronized boolean add(ShareSet set, Share share, Duration left) throws InvalidShareException {
        set.check(share);
        if (closed || !left.isPositive()) {
            return false;
        }
        if (!sets.containsKey(set) && sets.size() == MAX_SETS) {
            sets.pollFirstEntry()
                    .getValue()
                    .values()
                    .forEach(held -> held.text().close());
        }
        SortedMap<Integer, Held> shares = sets.computeIfAbsent(set, _ -> new TreeMap<>());
        long expires = nanos.getAsLong() + (left.compareTo(lifetime) < 0 ? left : lifetime).toNanos();
        Held before = shares.get(share.number());
        if (before == null) {
            shares.put(share.number(), new Held(SecretMemory.ofProcess().take(share.text()), expires));
        } else if (expires - before.expiresNanos() > 0) {
            shares.put(share.number(), new Held(before.text(), expires));
        }
        return before == null;
    }

    /** Copies, which the caller closes. */
    synchronized List<OfferedShare> copies(ShareSet set) {
        long now = nanos.getAsLong();
        return valid(set, now)
                .map(entry -> new OfferedShare(
                        entry.getValue().share(),
                        Duration.ofNanos(entry.getValue().expiresNanos() - now)))
                .toList();
    }

    synchronized List<Integer> numbers(ShareSet set) {
        return valid(set, nanos.getAsLong()).map(Map.Entry::getKey).toList();
    }

    private Stream<Map.Entry<Integer, Held>> valid(ShareSet set, long now) {
        return sets.getOrDefault(set, Collections.emptySortedMap()).entrySet().stream()
                .filter(entry -> entry.getValue().expiresNanos() - now > 0);
    }

    /** Wipes the shares that have expired, and returns their numbers. */
    synchronized List<Integer> expire() {
        long now = nanos.getAsLong();
        List<Integer> expired = new ArrayList<>();
        for (SortedMap<Integer, Held> shares : sets.values()) {
            for (var entry : new TreeMap<>(shares).entrySet()) {
                if (entry.getValue().expiresNanos() - now <= 0) {
                    entry.getValue().text().close();
                    shares.remove(entry.getKey());
                    expired.add(entry.getKey());
                }
            }
        }
        sets.values().removeIf(Map::isEmpty);
        return expired;
    }

    /** Wipes all shares, and accepts no more. */
    @Override
    public synchronized void close() {
        closed = true;
        sets.values()
                .forEach(shares -> shares.values().forEach(held -> held.text().close()));
        sets.clear();
    }
}
