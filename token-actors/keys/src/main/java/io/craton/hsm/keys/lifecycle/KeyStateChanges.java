package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and changes the states of keys (SP 800-57). This needs no session, so a key can be suspended without a PIN. */
public record KeyStateChanges(TokenKeyAccess keys) {
    /** What the token has recorded, also about a key that was destroyed. */
    public KeyStatus status(ObjectHandle key) {
        try {
            return keys.token().ask(new KeyRequest.ReadState(keys.token().scope(), key));
        } catch (Refusal refusal) {
            throw explained(refusal, KeyState.ACTIVE);
        }
    }

    /** @throws Refusal unless {@link #set} accepts the reason */
    public static void checkReason(String reason) {
        if (reason.isBlank()
                || reason.getBytes(StandardCharsets.UTF_8).length > StateChange.MAX_REASON_BYTES
                || reason.codePoints()
                        .anyMatch(it -> Character.isISOControl(it) || Character.getType(it) == Character.SURROGATE)) {
            throw Refusal.malformed("The reason must be one line of 1 to " + StateChange.MAX_REASON_BYTES + " bytes.");
        }
    }

    /**
     * Changes the state of the selected version, and returns when the change is in force on
     * all nodes. An activation ends only the suspension that {@code key} shows, and not a later one.
     */
    public KeyChangeResult set(Key key, KeyState to, String reason) {
        checkChange(to, reason);
        return send(
                key, new KeyChange.SetState(to, reason, key.selectedVersion().changedMillis()));
    }

    /**
     * As {@link #set}, in one change for every version that the key has by then. So it also covers a version that {@code
     * key} does not show yet.
     */
    public KeyChangeResult setOfAllVersions(Key key, KeyState to, String reason) {
        checkChange(to, reason);
        return send(key, new KeyChange.SetState(to, reason, lastChangeMillis(key), false, true));
    }

    /** The cluster time of the last recorded change of state in any version, or 0. */
    public static long lastChangeMillis(Key key) {
        return key.versions().stream()
                .mapToLong(Key.Version::changedMillis)
                .max()
                .orElse(0);
    }

    private void checkChange(KeyState to, String reason) {
        checkReason(reason);
        if (to == KeyState.ACTIVE && !keys.time().isAgreed()) {
            throw Refusal.of(
                    Fault.NO_MAJORITY, "This node does not know the cluster time. Check the clocks of the nodes.");
        }
    }

    private KeyChangeResult send(Key key, KeyChange.SetState change) {
        try {
            return keys.send(key.selected(), change);
        } catch (Refusal refusal) {
            throw explained(refusal, change.to());
        }
    }

    /** Places or lifts a hold, and returns the key when that is in force on all nodes. */
    public Key setHold(Key key, KeyHold hold, boolean isPlaced) {
        return keys.change(key.selected(), new KeyChange.SetHold(hold, isPlaced));
    }

    private static Refusal explained(Refusal refusal, KeyState to) {
        if (refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
            return Refusal.of(Fault.OBJECT_HANDLE_INVALID, "There is no such key.");
        }
        if (refusal.detail().isPresent()) {
            return refusal;
        }
        if (refusal.is(Fault.KEY_HANDLE_INVALID)) {
            return Refusal.of(Fault.KEY_HANDLE_INVALID, "This object is not a key.");
        }
        if (refusal.is(Fault.ACTION_PROHIBITED)) {
            String from = Stream.of(KeyState.values())
                    .filter(state -> state != KeyState.DISABLED && state != KeyState.RESTRICTED && state.mayBecome(to))
                    .map(KeyState::word)
                    .collect(Collectors.joining(" or "));
            return Refusal.of(
                    Fault.ACTION_PROHIBITED,
                    "A key can become " + to.word() + " only if it is " + from + ". This key is in another state, or"
                            + " has changed meanwhile, or is a copy whose original must change.");
        }
        return refusal.is(Fault.USER_NOT_LOGGED_IN)
                ? new Refusal(
                        ProblemKind.REFUSED,
                        "Nobody is logged in to the token, so it cannot read the private key. Open the token with its"
                                + " user PIN first"
                                + (to == KeyState.ACTIVE ? "." : ", or give the handle of the private key."))
                : refusal;
    }
}
