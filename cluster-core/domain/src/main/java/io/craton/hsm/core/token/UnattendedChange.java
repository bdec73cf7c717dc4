package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.secret.WrappedSecret;

/** A change of a token's {@link UnattendedState} state. */
public sealed interface UnattendedChange {
    /** Takes access away, and ends the logins that depend on it. It needs neither a PIN nor the data key. */
    sealed interface Restriction extends UnattendedChange {}

    /** @param dataKey sealed under the cluster key */
    record Enabled(Octets dataKey) implements UnattendedChange {}

    /** The token is attended again, and has no application PINs. */
    record Disabled() implements Restriction {}

    /** The application gets a PIN without failed attempts. Its logins stay. */
    record PinSet(OwnerId owner, String application, WrappedSecret wrapped) implements UnattendedChange {}

    /** The application can no longer log in with any user PIN. */
    record PinRevoked(OwnerId owner, String application) implements Restriction {}

    /** The token forgets the application's PIN or its revocation, so the user PIN applies again. */
    record PinRemoved(OwnerId owner) implements Restriction {}
}
