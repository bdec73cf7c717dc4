package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import java.util.List;

/** The result of a change. It is stored with the request, so that a retry gets the same result. */
public sealed interface Result {
    record Nothing() implements Result {}

    record Session(SessionHandle handle) implements Result {}

    record Objects(List<ObjectHandle> handles) implements Result {}

    /**
     * A PIN attempt was counted for the request, and its outcome is not recorded yet. A retry checks the PIN without
     * counting another attempt.
     */
    record TryCounted() implements Result {}

    /** The request was refused after it had changed something, such as a failed PIN attempt. */
    record Failed(Fault fault) implements Result {}

    Result NOTHING = new Nothing();
}
