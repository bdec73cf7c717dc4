package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.OwnerId;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;

/**
 * The additional state of an unattended token (ADR 38). It is part of the token's identity, so it ends when the token
 * is initialised or deleted, and no token backup contains it. Immutable.
 *
 * @param dataKey the data key, sealed under the cluster key alone
 * @param pins the applications that do not use the user PIN; at most {@link TokenLimits#MAX_APPLICATION_PINS}. A later
 *     application of the same name has another owner
 */
public record UnattendedState(Octets dataKey, PSortedMap<OwnerId, ApplicationPin> pins) {
    /**
     * The PIN that replaces the user PIN for one application.
     *
     * @param application the name, for operators
     * @param pin empty if it is revoked. The application then has no PIN, so that it can neither fall back to the user
     *     PIN nor lock it
     */
    public record ApplicationPin(String application, Optional<PinRecord> pin) {
        ApplicationPin changed(UnaryOperator<PinRecord> change) {
            return new ApplicationPin(application, pin.map(change));
        }
    }

    UnattendedState withDataKey(Octets sealed) {
        return new UnattendedState(sealed, pins);
    }

    UnattendedState with(OwnerId owner, ApplicationPin pin) {
        return new UnattendedState(dataKey, pins.plus(owner, pin));
    }

    UnattendedState without(OwnerId owner) {
        return new UnattendedState(dataKey, pins.minus(owner));
    }

    /** A name belongs to one application at a time, so a new PIN replaces what a predecessor has left. */
    UnattendedState withoutName(String application) {
        return pins.entrySet().stream()
                .filter(own -> own.getValue().application().equals(application))
                .findFirst()
                .map(own -> without(own.getKey()))
                .orElse(this);
    }

    /** Without the failed attempts of any application. */
    UnattendedState unlocked() {
        UnattendedState next = this;
        for (Map.Entry<OwnerId, ApplicationPin> own : pins.entrySet()) {
            next = next.with(own.getKey(), own.getValue().changed(PinRecord::unlocked));
        }
        return next;
    }
}
