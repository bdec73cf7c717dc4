package io.craton.hsm.ops.http;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.api.operator.PendingApproval;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Caches the responses to changes that have an idempotency key. For ten minutes, the same operator gets the first
 * response again for the same key and request. Only an HMAC of the request is stored. The cache is local to this node.
 * Clients that number their attempts are never refused for lack of room: their oldest responses are dropped instead.
 * Thread-safe.
 */
final class IdempotencyKeys {
    static final Duration KEPT = Duration.ofMinutes(10);
    static final int MAX_KEPT = 2_048;
    static final int MAX_KEPT_PER_OPERATOR = 256;

    private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{1,128}");

    private record Name(OperatorId operator, String key) {}

    /** @param isRefused whether the request has changed nothing. Its key may belong to a request at another node. */
    private record Entry(
            byte[] digest, Optional<ApiResponse> answer, long sinceNanos, boolean isNumbered, boolean isRefused) {}

    /** The result of looking up a key. */
    sealed interface Found {
        /** The key is new: execute the request, then call {@link #finish}. */
        enum First implements Found {
            FIRST
        }

        record Replay(ApiResponse answer) implements Found {}

        /** The first request is still in progress. */
        enum InProgress implements Found {
            IN_PROGRESS
        }

        /** The key was used for another request. */
        enum Reused implements Found {
            REUSED
        }

        /** The cache is full. */
        enum Full implements Found {
            FULL
        }
    }

    private final Map<Name, Entry> entries = new LinkedHashMap<>();
    private final SecretKeySpec digestKey;

    IdempotencyKeys() {
        byte[] key = new byte[32];
        ModuleRandom.fill(key);
        digestKey = new SecretKeySpec(key, "HmacSHA256");
    }

    static boolean isKey(String text) {
        return KEY.matcher(text).matches();
    }

    /** Identifies a request without revealing its content, such as a PIN. */
    byte[] digest(String methodAndPath, byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(digestKey);
            mac.update(methodAndPath.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is unavailable", e);
        }
    }

    synchronized Found begin(OperatorId operator, IdempotencyKey key, byte[] digest, long nowNanos) {
        forget(nowNanos);
        Name name = new Name(operator, key.text());
        Entry known = entries.get(name);
        if (known != null) {
            boolean isSame = MessageDigest.isEqual(known.digest(), digest);
            if (!isSame && !known.isRefused()) {
                return Found.Reused.REUSED;
            }
            if (!isSame
                    || (key.attempt() == IdempotencyKey.Attempt.UNSTATED
                            && known.answer()
                                    .filter(IdempotencyKeys::callsForRetry)
                                    .isPresent())) {
                entries.remove(name);
                return begin(operator, key, digest, nowNanos);
            }
            return known.answer().<Found>map(Found.Replay::new).orElse(Found.InProgress.IN_PROGRESS);
        }
        boolean isNumbered = key.attempt() != IdempotencyKey.Attempt.UNSTATED;
        if (!makeRoom(operator)) {
            return isNumbered ? Found.First.FIRST : Found.Full.FULL;
        }
        entries.put(name, new Entry(digest, Optional.empty(), nowNanos, isNumbered, false));
        return Found.First.FIRST;
    }

    /** Whether there is room for another entry, if necessary after the oldest one that may go has been dropped. */
    private boolean makeRoom(OperatorId operator) {
        boolean hasAllOwn = entries.keySet().stream()
                        .filter(each -> each.operator().equals(operator))
                        .count()
                >= MAX_KEPT_PER_OPERATOR;
        if (!hasAllOwn && entries.size() < MAX_KEPT) {
            return true;
        }
        Optional<Name> oldest = entries.entrySet().stream()
                .filter(each ->
                        each.getValue().isNumbered() && each.getValue().answer().isPresent())
                .map(Map.Entry::getKey)
                .filter(each -> !hasAllOwn || each.operator().equals(operator))
                .findFirst();
        oldest.ifPresent(entries::remove);
        return oldest.isPresent();
    }

    /**
     * Stores the response. One that calls for a retry is dropped, so that the retry is executed, unless attempts are
     * numbered.
     *
     * @param kept what a repetition gets in place of the answer
     */
    synchronized void finish(OperatorId operator, String key, ApiResponse answer, ApiResponse kept) {
        Name name = new Name(operator, key);
        Entry begun = entries.get(name);
        if (begun == null) {
            return;
        }
        if (callsForRetry(answer) && !begun.isNumbered()) {
            entries.remove(name);
        } else {
            boolean isRefused = answer.status() >= 400 && answer.status() < 500;
            entries.put(
                    name,
                    new Entry(begun.digest(), Optional.of(kept), begun.sinceNanos(), begun.isNumbered(), isRefused));
        }
    }

    private static boolean callsForRetry(ApiResponse answer) {
        return answer.status() >= 500 || answer.status() == 429 || answer.status() == PendingApproval.STATUS;
    }

    /** Removes expired entries, oldest first. Keeps requests that are still in progress. */
    private void forget(long nowNanos) {
        Iterator<Entry> oldest = entries.values().iterator();
        while (oldest.hasNext()) {
            Entry entry = oldest.next();
            if (nowNanos - entry.sinceNanos() < KEPT.toNanos()) {
                return;
            }
            if (entry.answer().isPresent()) {
                oldest.remove();
            }
        }
    }
}
