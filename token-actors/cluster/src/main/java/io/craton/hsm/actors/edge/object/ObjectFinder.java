package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.session.BuiltInObjects;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.GrantChecks;
import io.craton.hsm.actors.edge.session.ReplicaObjects;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.PartGrants;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.object.rules.ObjectRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches the token objects, and then the session objects of all the application's sessions. Without a
 * majority, searches this node's copies of both if the minority policy allows it. Thread-safe.
 */
public final class ObjectFinder {
    private final GrantChecks inTokens;
    private final SessionRegistry registry;
    private final SessionService sessions;
    private final ReplicaObjects replica;
    private final BuiltInObjects builtIn;
    private final Custodians custodians;

    public ObjectFinder(
            GrantChecks inTokens,
            SessionRegistry registry,
            SessionService sessions,
            ReplicaObjects replica,
            BuiltInObjects builtIn,
            Custodians custodians) {
        this.inTokens = inTokens;
        this.registry = registry;
        this.sessions = sessions;
        this.replica = replica;
        this.builtIn = builtIn;
        this.custodians = custodians;
    }

    public Outcome<FoundObjects> find(
            Call call, SessionHandle handle, Template template, ObjectHandle after, int limit) {
        Optional<AttributeValue> place = template.attributes().get(AttributeType.TOKEN);
        return registry.session(call, handle).flatMap(session -> {
            if (!template.keyMaterial().isEmpty()
                    || (session.token().device().isPresent()
                            && template.attributes().flag(AttributeType.VENDOR_FIPS_APPROVED))) {
                // A search by key material never matches, and no key in a device is shown as approved.
                return Outcome.done(FoundObjects.at(List.of(), true));
            }
            Attributes wanted = template.attributes();
            if (BuiltInObjects.matchesClass(wanted)) {
                List<ServedMechanism> served =
                        custodians.mechanisms(session.token().device());
                return sessions.policies()
                        .offered(call, handle.slot(), served)
                        .map(offered -> builtIn.find(wanted, offered, after, limit));
            }
            boolean inToken = !after.isSessionObject() && !place.equals(Optional.of(AttributeValue.of(false)));
            boolean inSessions = !place.equals(Optional.of(AttributeValue.of(true)));
            Outcome<List<ObjectHandle>> ofToken =
                    inToken ? inTokens.find(call, session, wanted, after, limit) : Outcome.done(List.of());
            Outcome<FoundObjects> found = ofToken.flatMap(handles -> handles.size() == limit || !inSessions
                    ? Outcome.done(FoundObjects.at(handles, handles.size() < limit))
                    : findInSessions(call, session, wanted).map(more -> page(handles, more, after, limit)));
            return found.isRefused(Fault.NO_MAJORITY)
                    ? findInReplica(call, session, template.attributes(), after, limit)
                    : found;
        });
    }

    /**
     * Searches the objects that may be shown without a majority. If none matches, the search is refused: the object may
     * be private or new, and must not be reported as missing.
     */
    private Outcome<FoundObjects> findInReplica(
            Call call, EdgeSession session, Attributes wanted, ObjectHandle after, int limit) {
        SlotId slot = session.handle().slot();
        AccessPolicy policy = call.policy();
        // One more shows whether this is the last page.
        Outcome<List<ObjectHandle>> inToken = replica.read(call, slot, token -> {
            Predicate<EdgeObject> isFound = object -> PartGrants.maySearch(policy, slot, object.attributes(), wanted)
                    && matches(object.attributes(), wanted)
                    && PartGrants.isVisible(policy, slot, object.attributes(), () -> token.holders(object));
            return after.isSessionObject()
                    ? Outcome.done(List.of())
                    : token.find(call, wanted, after, limit + 1, isFound);
        });
        return inToken.flatMap(ofToken -> {
            Stream<ObjectHandle> ofSessions = registry.residencies().sessionsOf(call.application(), slot).stream()
                    .flatMap(owner -> handles(owner.matching(wanted), object -> !object.needsMajority()));
            FoundObjects found =
                    page(List.of(), Stream.concat(ofToken.stream(), ofSessions).toList(), after, limit);
            return found.handles().isEmpty() && after.equals(FoundObjects.START)
                    ? Outcome.refused(Fault.NO_MAJORITY)
                    : Outcome.done(found);
        });
    }

    /** See {@link io.craton.hsm.core.key.rules.TokenKeys#matches}. The replica's keys state their versions. */
    private static boolean matches(Attributes object, Attributes wanted) {
        if (ObjectRules.isFoundBy(object, wanted)) {
            return true;
        }
        return VersionLabels.namesVersion(wanted)
                && object.number(AttributeType.VENDOR_KEY_VERSION)
                        .filter(version -> VersionLabels.matchesByName(object, version, wanted))
                        .isPresent();
    }

    private static FoundObjects page(
            List<ObjectHandle> ofToken, List<ObjectHandle> ofSessions, ObjectHandle after, int limit) {
        List<ObjectHandle> page = new ArrayList<>(ofToken);
        List<ObjectHandle> rest = ofSessions.stream()
                .filter(handle -> FoundObjects.ORDER.compare(handle, after) > 0)
                .sorted(FoundObjects.ORDER)
                .toList();
        int taken = Math.min(rest.size(), limit - page.size());
        page.addAll(rest.subList(0, taken));
        return FoundObjects.at(List.copyOf(page), taken == rest.size());
    }

    /** Searches again if a copy stops. {@link SessionRegistry#awaitCommit} ends this at the deadline. */
    private Outcome<List<ObjectHandle>> findInSessions(Call call, EdgeSession session, Attributes wanted) {
        while (true) {
            switch (registry.owners(call, session.handle().slot())) {
                case Outcome.Refused<List<EdgeSession>> refused -> {
                    return refused.asRefusal();
                }
                case Outcome.Done<List<EdgeSession>>(List<EdgeSession> all) -> {
                    Outcome<List<ObjectHandle>> found = findAmong(all, call, session, wanted);
                    if (!found.isDone()) {
                        return found;
                    }
                    Optional<Outcome<Outcome.Unit>> certain = awaitCertainty(all, call, wanted);
                    if (certain.isPresent()) {
                        return certain.get().flatMap(_ -> found);
                    }
                }
            }
        }
    }

    /** A result must not show a change that a crash can still undo. Empty if a copy stops before the commit. */
    private Optional<Outcome<Outcome.Unit>> awaitCertainty(List<EdgeSession> all, Call call, Attributes wanted) {
        for (EdgeSession owner : all) {
            if (owner.isInDoubt(wanted, call)) {
                Optional<Outcome<Outcome.Unit>> committed = registry.awaitCommit(owner, call);
                if (committed.isEmpty() || !committed.get().isDone()) {
                    return committed;
                }
            }
        }
        return Optional.of(Outcome.OK);
    }

    private Outcome<List<ObjectHandle>> findAmong(
            List<EdgeSession> all, Call call, EdgeSession session, Attributes wanted) {
        Map<ObjectHandle, EdgeObject> found = new HashMap<>();
        all.forEach(owner -> found.putAll(owner.matching(wanted)));
        // Without a lease, only the leader knows whether the sessions that own objects still exist.
        boolean needsLogin = session.token().isLeased()
                ? found.values().stream().anyMatch(EdgeObject::isPrivate)
                : all.stream().anyMatch(owner -> !owner.state().objects().isEmpty());
        Outcome<Optional<Role>> login = needsLogin ? sessions.login(call, session) : Outcome.done(Optional.empty());
        return login.map(role -> {
            boolean asUser = role.equals(Optional.of(Role.USER));
            return handles(found, object -> ObjectRules.visible(object.attributes(), asUser))
                    .toList();
        });
    }

    private static Stream<ObjectHandle> handles(Map<ObjectHandle, EdgeObject> found, Predicate<EdgeObject> isVisible) {
        return found.entrySet().stream()
                .filter(entry -> isVisible.test(entry.getValue()))
                .map(Map.Entry::getKey);
    }
}
