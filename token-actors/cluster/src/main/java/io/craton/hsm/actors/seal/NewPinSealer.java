package io.craton.hsm.actors.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.seal.Sealer;

/**
 * Validates new PINs and seals them for the token's leader, which checks the token's own minimum length. Thread-safe.
 *
 * @param minPinBytes this node's minimum length for all tokens
 */
public record NewPinSealer(Sealer transit, int minPinBytes) {
    public Outcome<Octets> seal(SlotId slot, Secret pin) {
        return check(pin, minPinBytes).map(_ -> transit.seal(pin, SealContext.ofPin(slot)));
    }

    /** Trailing zero bytes are rejected: key derivation ignores them, so the effective PIN could be too short. */
    public static Outcome<Outcome.Unit> check(Secret pin, int minPinBytes) {
        if (pin.length() < minPinBytes || pin.length() > TokenLimits.MAX_PIN_BYTES) {
            return Outcome.refused(Fault.PIN_LEN_RANGE);
        }
        boolean endsInZero = pin.withBytes(bytes -> bytes.length > 0 && bytes[bytes.length - 1] == 0);
        return endsInZero ? Outcome.refused(Fault.PIN_INVALID) : Outcome.OK;
    }

    /** The view with the minimum length that applies on this node. */
    public TokenView withMinimum(TokenView view) {
        return view.withMinPinBytes(Math.max(minPinBytes, view.minPinBytes()));
    }
}
