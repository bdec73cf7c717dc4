package io.craton.hsm.core.token;

import io.craton.hsm.core.id.OwnerId;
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
 */
public record PinRecord(WrappedSecret wrapped, int tries, PSortedMap<OwnerId, Integer> triesByOwner) {
    public static PinRecord fresh(WrappedSecret wrapped) {
        return new PinRecord(wrapped, 0, TreePMap.empty());
    }

    /** One more attempt of the owner. */
    PinRecord counted(OwnerId owner) {
        return new PinRecord(wrapped, tries + 1, triesByOwner.plus(owner, triesOf(owner) + 1));
    }

    PinRecord unlocked() {
        return fresh(wrapped);
    }

    /** The owner has given the right PIN. */
    PinRecord cleared(OwnerId owner) {
        return new PinRecord(wrapped, 0, triesByOwner.minus(owner));
    }

    public int triesOf(OwnerId owner) {
        return triesByOwner.getOrDefault(owner, 0);
    }

    /** The remaining attempts of all owners together. */
    public int triesLeft() {
        int ofAll = triesByOwner.values().stream().mapToInt(Integer::intValue).sum();
        return Math.max(0, Math.min(TokenLimits.MAX_PIN_TRIES - tries, TokenLimits.MAX_UNSETTLED_PIN_TRIES - ofAll));
    }

    /** The remaining attempts of one owner. */
    public int triesLeftTo(OwnerId owner) {
        return Math.min(triesLeft(), Math.max(0, TokenLimits.MAX_PIN_TRIES_OF_OWNER - triesOf(owner)));
    }

    /** Whether the PIN is locked for all owners. */
    public boolean isLocked() {
        return triesLeft() == 0;
    }

    public boolean isLockedFor(OwnerId owner) {
        return triesLeftTo(owner) == 0;
    }
}
