package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.List;
import java.util.Optional;

/**
 * A roaming application's request as it is sent to one node.
 *
 * @param attempt only the answer to the latest attempt counts
 * @param moves how often the application had switched nodes when it connected to this one
 * @param until the node's deadline for the request
 * @param connectedTo the node's process, if the client accepts receipts; no other process gets the request
 */
record RoamingCall(
        Cause cause, long attempt, long moves, long until, Optional<String> connectedTo, Operation operation) {
    sealed interface Operation {
        SlotId slot();
    }

    sealed interface InSession extends Operation {
        SessionHandle session();

        @Override
        default SlotId slot() {
            return session().slot();
        }
    }

    /** Only a {@link ParkingLibrary} sends these. */
    sealed interface Parking extends InSession {}

    record Open(SlotId slot) implements Operation {}

    record Close(SessionHandle session) implements InSession {}

    record Park(SessionHandle session) implements Parking {}

    record Resume(SessionHandle session) implements Parking {}

    record LogIn(SessionHandle session) implements InSession {}

    record LogOut(SessionHandle session) implements InSession {}

    /** Creates a private token key. */
    record CreateKey(SessionHandle session) implements InSession {}

    /** An object of the session. */
    record Create(SessionHandle session, boolean isPrivate) implements InSession {}

    /** An object of some session. */
    record Destroy(SlotId slot, ObjectHandle object) implements Operation {}

    /** Finds the objects of all the application's sessions. */
    record Find(SessionHandle session) implements InSession {}

    record Present(SessionHandle session, List<Receipt> receipts) implements InSession {}

    ApplicationId application() {
        return cause.request().application();
    }

    SlotId slot() {
        return operation.slot();
    }

    long sequence() {
        return cause.request().sequence();
    }

    RoamingCall withMoves(long other) {
        return new RoamingCall(cause, attempt, other, until, connectedTo, operation);
    }
}
