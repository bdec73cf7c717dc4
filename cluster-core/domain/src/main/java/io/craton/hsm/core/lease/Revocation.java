package io.craton.hsm.core.lease;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;

/**
 * The access that changes revoked from lease holders between two stamps of the token.
 *
 * @param fromStamp the token's previous stamp; {@link #NO_STAMP} makes every holder drop its whole cache
 * @param objects the objects that were destroyed or changed
 * @param applications the applications whose login changed
 * @param loggedOut those applications that are now logged out
 * @param marks stand for the names and the keys that the changes concern; see {@code ReadSet}
 */
public record Revocation(
        long fromStamp,
        long toStamp,
        List<ObjectHandle> objects,
        List<ApplicationId> applications,
        List<ApplicationId> loggedOut,
        List<Long> marks) {
    /** A stamp that no holder has. */
    public static final long NO_STAMP = 0;

    public Revocation {
        objects = List.copyOf(objects);
        applications = List.copyOf(applications);
        loggedOut = List.copyOf(loggedOut);
        marks = List.copyOf(marks);
    }

    /** Revokes everything up to {@code toStamp}. */
    public static Revocation everything(long toStamp) {
        return new Revocation(NO_STAMP, toStamp, List.of(), List.of(), List.of(), List.of());
    }

    /** The number of values in it, as a measure of its memory and of its message. */
    public int size() {
        return 2 + objects.size() + 2 * (applications.size() + loggedOut.size()) + marks.size();
    }

    private boolean isEverything() {
        return fromStamp == NO_STAMP;
    }

    /** Whether any answer could reveal this change. A login by itself revokes nothing. */
    public boolean isLoss() {
        return isEverything() || !objects.isEmpty() || !loggedOut.isEmpty();
    }

    /** Whether an answer about the application's login would reveal this change. */
    public boolean isShownTo(ApplicationId application) {
        return isEverything() || loggedOut.contains(application);
    }

    /** Whether an answer to the application about the object would reveal this change. */
    public boolean isShownTo(ApplicationId application, ObjectHandle object) {
        return isShownTo(application) || objects.contains(object);
    }

    /** Whether an answer about the object would reveal this change. */
    public boolean concerns(ObjectHandle object) {
        return isEverything() || objects.contains(object);
    }
}
