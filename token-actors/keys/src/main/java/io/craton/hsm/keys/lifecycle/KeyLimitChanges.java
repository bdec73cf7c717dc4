package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.UsefulLimit;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.util.Optional;

/** Reads and changes the usage limits of keys. The two keys of a pair each have their own. */
public record KeyLimitChanges(TokenAccess token) {
    /** The exact counts. Nodes return the uses that they have reserved, which briefly slows down the key. */
    public LimitStatus status(TokenObject key) {
        if (!key.isKey() || key.handle().isSessionObject()) {
            throw refused("Only keys that are stored in a token can have usage limits.");
        }
        return token.ask(new KeyRequest.ReadLimits(token.scope(), key.handle()));
    }

    /** As {@link #status}, for a part with limits. One that was just destroyed must not fail a list. */
    public LimitStatus exactCounts(Key.Part part) {
        try {
            return status(TokenObject.of(part));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                return part.limits().orElseThrow();
            }
            throw refusal;
        }
    }

    /** Throws the refusal that the change would get now, with its cause in words. */
    public static void check(TokenObject key, LimitStatus status, LimitChange change) {
        KeyLimits after = change.applyTo(status.limits());
        if (change instanceof LimitChange.RemoveLimits) {
            if (after.equals(status.limits())) {
                throw refused("The key has no such limit.");
            }
            return;
        }

        new UsefulLimit(change.operation())
                .flaw(key.attributes(), status.limits())
                .map(UsefulLimit.Useless::text)
                .or(() -> change.problem(status))
                .ifPresent(problem -> {
                    throw refused(problem);
                });
    }

    /** Returns when the change applies on every node. */
    public void apply(TokenObject key, LimitChange change) {
        check(key, status(key), change);
        var _ = send(KeyTarget.of(key.handle()), new KeyChange.SetLimits(change));
    }

    /** Makes a change that sets limits which have passed {@link #check}. Returns the key as it has left it. */
    public Key send(KeyTarget key, KeyChange change) {
        try {
            return TokenKeyAccess.keyOf(token.ask(new KeyRequest.Change(token.scope(), key, change)));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.ARGUMENTS_BAD) && change instanceof KeyChange.SetLimits) {
                throw refused("The key was used in the meantime, and counts never decrease. Give a higher count.");
            }
            throw refusal.is(Fault.DEVICE_MEMORY) && change.steps().anyMatch(KeyChange.SetLimits.class::isInstance)
                    ? refused("At most " + LimitLedger.MAX_KEYS + " keys of a token can have usage limits.")
                    : refusal;
        }
    }

    /** Counts uses that the caller makes outside the token. Refused with KEY_EXHAUSTED if fewer are left. */
    public void allocate(TokenObject key, LimitedOperation operation, long units) {
        // This also makes the nodes return the uses that they have reserved.
        LimitStatus status = status(key);
        for (Limit limit : status.limits().on(operation)) {
            if (units < 0 || units > status.left(limit)) {
                throw Refusal.of(
                        Fault.KEY_EXHAUSTED, "The usage limit of the key has " + status.left(limit) + " units left.");
            }
        }
        token.ask(new KeyRequest.Change(token.scope(), key.handle(), new KeyChange.AllocateUses(operation, units)));
    }

    /**
     * Whether the HSS and XMSS keys of the token may sign.
     *
     * @param change turns it on or off first
     */
    public boolean statefulSigning(Optional<Boolean> change) {
        return token.ask(new KeyRequest.StatefulSigning(token.scope().slot(), change));
    }

    private static Refusal refused(String detail) {
        return new Refusal(ProblemKind.REFUSED, detail);
    }
}
