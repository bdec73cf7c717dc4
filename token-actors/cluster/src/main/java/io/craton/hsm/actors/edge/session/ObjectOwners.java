package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Residency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Tracks the session copies on this node that have ever had an object, so that a search need not visit the others. An
 * application may have thousands. Thread-safe.
 */
final class ObjectOwners {
    /** These sessions were all loaded and current for calls with this number of moves. */
    private record Checked(Map<SessionHandle, Residency.Place> sessions, long moves) {}

    private record Application(Set<EdgeSession> owners, Map<SlotId, Checked> checked, EmptySessions empty) {}

    private final Map<ApplicationId, Residency> residencies;
    private final Map<SessionHandle, EdgeSession> copies;
    private final Map<ApplicationId, Application> applications = new ConcurrentHashMap<>();

    /** The maps are those of {@link Residencies}, which changes a residency before it changes its copies. */
    ObjectOwners(Map<ApplicationId, Residency> residencies, Map<SessionHandle, EdgeSession> copies) {
        this.residencies = residencies;
        this.copies = copies;
    }

    /** Call before the application's first copy is started. */
    void arrived(ApplicationId application) {
        applications.put(
                application,
                new Application(ConcurrentHashMap.newKeySet(), new ConcurrentHashMap<>(), new EmptySessions()));
    }

    void left(ApplicationId application) {
        applications.remove(application);
    }

    /** What is known about the sessions that the application has not brought here. Nothing, once it has left. */
    EmptySessions emptyOf(ApplicationId application) {
        Application known = applications.get(application);
        return known == null ? new EmptySessions() : known.empty();
    }

    /** Call before the copy's first object can be seen. */
    void add(EdgeSession copy) {
        Application application = applications.get(copy.application());
        if (application != null) {
            application.owners().add(copy);
        }
    }

    /** Call after the residency has learned that the copy has stopped. */
    void remove(EdgeSession copy) {
        Application application = applications.get(copy.application());
        if (application != null) {
            application.owners().remove(copy);
        }
    }

    /** The application's copies that may have objects. Empty unless each of its sessions is current here, or known to be empty. */
    Optional<List<EdgeSession>> of(Call call, SlotId slot) {
        Application application = applications.get(call.application());
        Residency here = residencies.get(call.application());
        if (application == null || here == null || !areAllLoaded(application, here, call, slot)) {
            return Optional.empty();
        }
        List<EdgeSession> owners = application.owners().stream()
                .filter(copy -> copy.handle().slot().equals(slot) && copies.get(copy.handle()) == copy)
                .filter(copy -> !(copy.isBehind(call) && application.empty().contains(copy.handle(), call)))
                .toList();
        // An owner that was stopped or replaced meanwhile may be missing from the list.
        boolean isUnchanged = residencies.get(call.application()) == here
                && applications.get(call.application()) == application
                && owners.stream().allMatch(copy -> isUsable(copy, call));
        return isUnchanged ? Optional.of(owners) : Optional.empty();
    }

    private boolean areAllLoaded(Application application, Residency here, Call call, SlotId slot) {
        Checked checked = application.checked().get(slot);
        if (checked != null && checked.sessions() == here.sessions() && checked.moves() == call.moves()) {
            return true;
        }
        boolean areAllLoaded = here.knowsAll(slot, call.moves());
        for (var session : here.sessions().entrySet()) {
            if (areAllLoaded && session.getKey().slot().equals(slot)) {
                areAllLoaded = session.getValue().isMissing(call.moves())
                        ? application.empty().contains(session.getKey(), call)
                        : isLoaded(session.getKey(), session.getValue(), call);
            }
        }
        if (areAllLoaded) {
            application.checked().put(slot, new Checked(here.sessions(), call.moves()));
        }
        return areAllLoaded;
    }

    private boolean isLoaded(SessionHandle session, Residency.Place place, Call call) {
        EdgeSession copy = copies.get(session);
        return copy != null
                && copy.copy().equals(place)
                && copy.ready().state() == Future.State.SUCCESS
                && isUsable(copy, call);
    }

    private static boolean isUsable(EdgeSession copy, Call call) {
        return copy.isOpen() && !copy.isBehind(call) && !copy.isAheadOf(call);
    }
}
