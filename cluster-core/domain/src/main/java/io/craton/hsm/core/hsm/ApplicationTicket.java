package io.craton.hsm.core.hsm;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;

/** An application's identity, and the secret 32-byte proof that a node of this cluster issued it. */
public record ApplicationTicket(ApplicationId application, Octets proof) {
    @Override
    public String toString() {
        return "ApplicationTicket[" + application + "]";
    }
}
