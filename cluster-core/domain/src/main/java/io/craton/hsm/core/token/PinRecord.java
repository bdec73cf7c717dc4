package io.craton.hsm.core.token;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.secret.WrappedSecret;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * One PIN of a token and its failed attempts. An attempt is counted as failed before the PIN is checked, and cleared if
 * the PIN is correct.
 *
 * <p>There are two counters. A successful login resets the first, so that the mistakes of different users do not add
 * up. It resets only its own owner's part of the second, so that an attacker cannot keep guessing between the logins of
 * others.
 *
 * @param tries failed attempts of all owners since the last success
 * @param triesByOwner failed attempts of each owner since that owner's last success; contains no zeros
 * @param limit failed attempts after which one owner is refused, as configured at the last attempt
 */
public record PinRecord(WrappedSecret wrapped, int tries, PSortedMap<OwnerId, Integer> triesByOwner, int limit) {
    /** One owner cannot lock out the others. */
    static final int OWNERS_TO_LOCK = 2;

    public static final int MIN_LIMIT = 3;
    public static final int MAX_LIMIT = TokenLimits.MAX_UNSETTLED_PIN_TRIES / OWNERS_TO_LOCK;

    public static PinRecord fresh(WrappedSecret wrapped) {
        return new PinRecord(wrapped, 0, TreePMap.empty(), TokenLimits.MAX_PIN_TRIES_OF_OWNER);
    }

    /** One more attempt of the owner. */
    PinRecord counted(OwnerId owner) {
        return new PinRecord(wrapped, tries + 1, triesByOwner.plus(owner, triesOf(owner) + 1), limit);
    }

    public PinRecord withLimit(int configured) {
        return new PinRecord(wrapped, tries, triesByOwner, configured);
    }

    PinRecord unlocked() {
        return fresh(wrapped);
    }

    /** The owner has given the right PIN. */
    PinRecord cleared(OwnerId owner) {
        return new PinRecord(wrapped, 0, triesByOwner.minus(owner), limit);
    }

    public int triesOf(OwnerId owner) {
        return triesByOwner.getOrDefault(owner, 0);
    }

    /** The remaining attempts of all owners together. */
    public int triesLeft() {
        int ofAll = triesByOwner.values().stream().mapToInt(Integer::intValue).sum();
        return Math.max(0, Math.min(OWNERS_TO_LOCK * limit - tries, TokenLimits.MAX_UNSETTLED_PIN_TRIES - ofAll));
    }

    /** The remaining attempts of one owner. */
    public int triesLeftTo(OwnerId owner) {
        return Math.min(triesLeft(), Math.max(0, limit - triesOf(owner)));
    }

    /** Whether the PIN is locked for all owners. */
    public boolean isLocked() {
        return triesLeft() == 0;
    }

    public boolean isLockedFor(OwnerId owner) {
        return triesLeftTo(owner) == 0;
    }
}
