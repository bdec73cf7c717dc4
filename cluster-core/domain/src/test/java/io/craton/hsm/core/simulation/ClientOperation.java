package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.token.NewObject;
import java.util.Optional;

/** A client's request to the token. */
sealed interface ClientOperation {
    record Open(boolean readWrite) implements ClientOperation {}

    /** @param residency the application's residency on the node that relays the request */
    record OpenAt(boolean readWrite, String residency) implements ClientOperation {}

    record Close(SessionHandle session) implements ClientOperation {}

    record CloseAll() implements ClientOperation {}

    record CloseParked(SessionHandle session) implements ClientOperation {}

    record LogIn(SessionHandle session, boolean rightPin) implements ClientOperation {}

    record LogOut(SessionHandle session) implements ClientOperation {}

    record Create(SessionHandle session, boolean isPrivate) implements ClientOperation {}

    record Change(SessionHandle session, ObjectHandle key) implements ClientOperation {}

    record Destroy(SessionHandle session, ObjectHandle key) implements ClientOperation {}

    /** An operator's request in the lifecycle workload. */
    sealed interface OnKey extends ClientOperation {
        Optional<SessionHandle> session();

        ObjectHandle key();

        default boolean suspends() {
            return this instanceof ChangeKey it
                    && it.change() instanceof KeyChange.SetState change
                    && change.to() == KeyState.SUSPENDED;
        }
    }

    record ChangeKey(Optional<SessionHandle> session, ObjectHandle key, KeyChange change) implements OnKey {}

    record Rotate(Optional<SessionHandle> session, ObjectHandle key, VersionOptions terms, NewObject successor)
            implements OnKey {}

    /** Whether the operation revokes access. */
    default boolean takesAway() {
        return switch (this) {
            case Open _, OpenAt _, LogIn _, Create _ -> false;
            case Close _, CloseAll _, CloseParked _, LogOut _, Change _, Destroy _, OnKey _ -> true;
        };
    }
}
