package io.craton.hsm.core.session;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.StoredObject;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;

/** A change of a session. {@code request} is the request that caused it. */
public sealed interface SessionEvent {
    /** The session continues on another node; from here on the old copy cannot write. */
    record TakenOver(String node) implements SessionEvent {}

    record ObjectsCreated(SessionRequest request, List<StoredObject> objects) implements SessionEvent {}

    record ObjectChanged(SessionRequest request, StoredObject object) implements SessionEvent {}

    record ObjectDestroyed(SessionRequest request, ObjectHandle object) implements SessionEvent {}

    /** The user logged out: the session's private objects are gone (PKCS#11 3.2, section 5.6.9). */
    record PrivateObjectsDestroyed() implements SessionEvent {}

    record Ended() implements SessionEvent {}

    /**
     * Data sealed under a former cluster key was resealed under the current one. Nothing else changes. An empty event
     * requests a snapshot.
     */
    record Resealed(List<StoredObject> objects) implements SessionEvent {}

    /**
     * The net effect of any number of changes. A session that has used receipts records its changes in this form, so an
     * object that is created and destroyed between two writes is never written.
     *
     * @param stored the new and changed objects, in the order of their handles
     * @param results the new results
     */
    record ChangesMerged(
            Optional<String> host,
            long objectCounter,
            List<StoredObject> stored,
            List<ObjectHandle> removed,
            PSortedMap<Long, RecordedResult> results,
            ReceiptState receipts)
            implements SessionEvent {}
}
