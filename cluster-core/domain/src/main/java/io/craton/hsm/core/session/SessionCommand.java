package io.craton.hsm.core.session;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.StoredObject;
import java.util.List;

/** A command for a session. The caller's permission is checked beforehand. */
public sealed interface SessionCommand {
    /** Commands that a client retries under the same number. */
    sealed interface Requested extends SessionCommand {
        SessionRequest request();
    }

    record TakeOver(String node) implements SessionCommand {}

    /** Returns the result of the request if it was executed before, and otherwise an empty result. Changes nothing. */
    record FindResult(SessionRequest request) implements Requested {}

    record CreateObjects(SessionRequest request, List<NewObject> objects) implements Requested {}

    record ChangeObject(SessionRequest request, StoredObject object) implements Requested {}

    record DestroyObject(SessionRequest request, ObjectHandle object) implements Requested {}

    record DestroyPrivateObjects() implements SessionCommand {}

    record End() implements SessionCommand {}
}
