package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.ChangeRights;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.MissingRight;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.PartGrants;
import io.craton.hsm.core.access.RequiredRights;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.VersionLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies the grants of the calling application to token objects (docs/concepts/access.md). Session objects belong to
 * the application and need no grant. Nothing is cached here, so a changed policy applies to the next call. Thread-safe.
 */
public final class GrantChecks {
    /** A search with more results is filtered by the leader, so that this node does not fetch them all. */
    public static final int MAX_FILTERED_HERE = 8;

    /** A label or ID that more objects have counts as foreign. */
    private static final int MAX_WITH_SAME_NAME = 32;

    /** The attributes by which programs look for their keys. */
    private static final List<AttributeType> NAMES = List.of(AttributeType.LABEL, AttributeType.ID);

    /** Reads a token object under a lease, whatever the grants. */
    interface ObjectSource {
        Outcome<EdgeObject> read(Call call, EdgeSession session, ObjectHandle handle);
    }

    private final ObjectSource source;
    private final TokenSearch search;
    private final SessionService sessions;
    private final ReplicaObjects replica;
    private final Supplier<Map<String, AccessPolicy>> applications;

    /** @param applications the present policies of all applications, by name; must not block */
    GrantChecks(
            ObjectSource source,
            TokenSearch search,
            SessionService sessions,
            ReplicaObjects replica,
            Supplier<Map<String, AccessPolicy>> applications) {
        this.applications = applications;
        this.source = source;
        this.search = search;
        this.sessions = sessions;
        this.replica = replica;
    }

    /** Whether the object exists for the application. */
    Outcome<Boolean> isVisible(Call call, EdgeSession session, EdgeObject object) {
        return call.policy().selects(slot(session), object.attributes())
                ? Outcome.done(true)
                : hasOneOf(call, session, Right.USE_OR_ASK, object);
    }

    /** Refuses with {@code fault} unless each of the rights is granted on a token object. */
    Outcome<Unit> requireAll(Call call, EdgeSession session, Set<Right> rights, EdgeObject object, Fault fault) {
        for (Right right : rights) {
            if (call.policy().permits(right, slot(session), object.attributes())) {
                continue;
            }
            if (call.principal() instanceof Principal.Operator && !Owner.isShared(object.attributes())) {
                return Outcome.refused(fault, Owner.of(object.attributes()).orElseThrow());
            }
            Denial reason = right == Right.EXPORT ? Denial.EXPORT_NOT_GRANTED : Denial.USE_NOT_GRANTED;
            Outcome<Unit> related = hasOneOf(call, session, Set.of(right), object)
                    .flatMap(has -> has ? Outcome.OK : Outcome.refused(fault, new MissingRight(reason, right)));
            if (!related.isDone()) {
                return related;
            }
        }
        return Outcome.OK;
    }

    /** Whether approvers may be asked for these rights: the grants say so, or have the rights on a key that demands it. */
    public static boolean mayAsk(AccessPolicy policy, SlotId slot, Set<Right> rights, EdgeObject key) {
        Predicate<Right> isGranted = right -> policy.permits(right, slot, key.attributes());
        return key.holdsKeyMaterial()
                && (isGranted.test(Right.ON_APPROVAL)
                        || (key.needsApproval() && rights.stream().allMatch(isGranted)));
    }

    /** A public key or certificate has the rights of its key. An object that a grant selects needs no request. */
    private Outcome<Boolean> hasOneOf(Call call, EdgeSession session, Set<Right> rights, EdgeObject object) {
        AccessPolicy policy = call.policy();
        SlotId slot = slot(session);
        if (policy.permitsOneOf(rights, slot, object.attributes())
                || PartGrants.isGrantedIssuer(policy, slot, object.attributes())) {
            return Outcome.done(true);
        }
        Outcome<Boolean> related = isRelated(call, session, rights, object);
        return related.isRefused(Fault.NO_MAJORITY)
                ? replica.read(
                        call,
                        slot,
                        token -> Outcome.done(PartGrants.hasGrantedKey(policy, rights, slot, token.holders(object))))
                : related;
    }

    private Outcome<Boolean> isRelated(Call call, EdgeSession session, Set<Right> rights, EdgeObject object) {
        return read(call, session, object.holders())
                .map(keys -> keys.stream().map(EdgeObject::attributes).toList())
                .map(keys -> PartGrants.hasGrantedKey(call.policy(), rights, slot(session), keys));
    }

    /** Skips objects that were destroyed since, and private ones that the login hides. */
    private Outcome<List<EdgeObject>> read(Call call, EdgeSession session, List<ObjectHandle> handles) {
        List<EdgeObject> objects = new ArrayList<>();
        for (ObjectHandle handle : handles) {
            switch (source.read(call, session, handle)) {
                case Outcome.Done<EdgeObject>(EdgeObject object) -> objects.add(object);
                case Outcome.Refused<EdgeObject> refused -> {
                    if (!refused.isRefused(Fault.OBJECT_HANDLE_INVALID)) {
                        return refused.asRefusal();
                    }
                }
            }
        }
        return Outcome.done(objects);
    }

    /** Like {@link TokenSearch#find}, without the objects that the application may not see. */
    public Outcome<List<ObjectHandle>> find(
            Call call, EdgeSession session, Attributes wanted, ObjectHandle after, int limit) {
        if (call.policy().namesOwner(slot(session))
                || (wanted.has(AttributeType.VALUE) && !call.policy().permitsAllShared(Right.EXPORT, slot(session)))) {
            return search.findGranted(call, session, wanted, after, limit);
        }
        if (call.policy().seesAllSharedObjects(slot(session))) {
            return search.find(call, session, wanted, after, limit);
        }
        if (!after.equals(FoundObjects.START)) {
            return search.findGranted(call, session, wanted, after, limit);
        }
        // The search cache and the key lease answer a repeated search with few results.
        return search.find(call, session, wanted, after, MAX_FILTERED_HERE + 1)
                .flatMap(all -> all.size() > MAX_FILTERED_HERE
                        ? search.findGranted(call, session, wanted, after, limit)
                        : visible(call, session, all).map(seen -> FoundObjects.page(seen, limit)));
    }

    private Outcome<List<ObjectHandle>> visible(Call call, EdgeSession session, List<ObjectHandle> positions) {
        List<ObjectHandle> seen = new ArrayList<>();
        for (ObjectHandle position : positions) {
            ObjectHandle handle = FoundObjects.handleAt(position);
            Outcome<Boolean> isSeen =
                    source.read(call, session, handle).flatMap(object -> isVisible(call, session, object));
            if (!isSeen.isDone() && !isSeen.isRefused(Fault.OBJECT_HANDLE_INVALID)) {
                return isSeen.asRefusal();
            }
            if (isSeen.equals(Outcome.done(true))) {
                seen.add(position);
            }
        }
        return Outcome.done(seen);
    }

    public Outcome<Unit> checkCreate(Call call, EdgeSession session, Attributes object) {
        if (!object.flag(AttributeType.TOKEN)) {
            return Outcome.OK;
        }
        return require(call, slot(session), Right.CREATE, object, Denial.CREATE_NOT_GRANTED)
                .flatMap(_ -> checkNames(call, session, Attributes.NONE, object));
    }

    /** A copy of a secret or private key outlives the grant on its source, so using the source is not enough. */
    public Outcome<Unit> checkCopy(Call call, EdgeSession session, EdgeObject source) {
        Attributes original = source.attributes();
        if (!original.flag(AttributeType.TOKEN)) {
            return Outcome.OK;
        }
        if (original.objectClass().filter(ObjectClass::holdsKeyMaterial).isPresent()) {
            return require(call, slot(session), Right.CREATE, original, Denial.CREATE_NOT_GRANTED)
                    .flatMap(_ -> requireAll(
                            call, session, RequiredRights.toCopy(original), source, Fault.ACTION_PROHIBITED));
        }
        if (original.objectClass().equals(Optional.of(ObjectClass.DATA))) {
            return require(call, slot(session), Right.EXPORT, original, Denial.EXPORT_NOT_GRANTED);
        }
        return hasOneOf(call, session, Right.USE, source)
                .flatMap(may -> may ? Outcome.OK : Outcome.refused(Fault.ACTION_PROHIBITED, Denial.USE_NOT_GRANTED));
    }

    /** Checks the {@link ChangeRights}, and a new label or ID. */
    public Outcome<Unit> checkChange(Call call, EdgeSession session, Attributes before, Attributes after) {
        SlotId slot = slot(session);
        if (!ChangeRights.areGranted(call.policy(), slot, before, after)) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.CHANGE_NOT_GRANTED);
        }
        Outcome<Unit> lifecycle = ChangeRights.includeLifecycle(before, after)
                ? require(call, slot, Right.LIFECYCLE, before, Denial.LIFECYCLE_NOT_GRANTED)
                : Outcome.OK;
        return lifecycle.flatMap(_ -> checkNames(call, session, before, after));
    }

    public static Outcome<Unit> require(Call call, SlotId slot, Right right, Attributes object, Denial reason) {
        return call.policy().permits(right, slot, object)
                ? Outcome.OK
                : Outcome.refused(Fault.ACTION_PROHIBITED, new MissingRight(reason, right));
    }

    /**
     * Refuses a new label or ID that a foreign shared object has, because its users could then find the wrong object.
     */
    private Outcome<Unit> checkNames(Call call, EdgeSession session, Attributes before, Attributes after) {
        if (isPlanted(call, slot(session), before, after)) {
            return Outcome.refused(Fault.ACTION_PROHIBITED, Denial.NAME_IN_USE);
        }
        Outcome<Unit> outcome = Outcome.OK;
        for (AttributeType type : NAMES) {
            Optional<Octets> name = after.bytes(type).filter(value -> !value.isEmpty());
            if (name.isPresent() && !name.equals(before.bytes(type))) {
                // The label "web.v2" belongs to a version of the key "web", if there is one.
                Octets stem = type == AttributeType.LABEL ? VersionLabels.stemOf(name.get()) : name.get();
                for (Octets value : stem.equals(name.get()) ? List.of(stem) : List.of(name.get(), stem)) {
                    Attributes wanted = Attributes.builder().put(type, value).build();
                    outcome = outcome.flatMap(_ -> checkName(call, session, wanted));
                }
            }
        }
        return outcome;
    }

    /** Whether the object would come under a label or ID that is granted to another application. */
    private boolean isPlanted(Call call, SlotId slot, Attributes before, Attributes after) {
        AccessPolicy own = call.policy();
        String name = call.principal().caller().name();
        return !own.permitsAllShared(Right.CREATE, slot)
                && applications.get().entrySet().stream()
                        .filter(it -> !it.getKey().equals(name))
                        .flatMap(it -> it.getValue().grants().stream())
                        .anyMatch(grant -> own.plantsOn(grant, slot, after) && comesCloser(grant, slot, before, after));
    }

    /** Whether the object newly has the grant's name in any case, or newly has its exact spelling. */
    private static boolean comesCloser(Grant grant, SlotId slot, Attributes before, Attributes after) {
        return grant.selects(slot, after) ? !grant.selects(slot, before) : !grant.selectsInAnyCase(slot, before);
    }

    private Outcome<Unit> checkName(Call call, EdgeSession session, Attributes name) {
        if (call.policy().permits(Right.CREATE, slot(session), name)) {
            // The grant selects by this name alone, so it covers every object that has it.
            return Outcome.OK;
        }
        // Without the login, the search would miss private objects.
        return sessions.login(call, session)
                .flatMap(login -> login.equals(Optional.of(Role.USER))
                        ? search.find(call, session, name, FoundObjects.START, MAX_WITH_SAME_NAME + 1)
                        : Outcome.refused(Fault.USER_NOT_LOGGED_IN))
                .flatMap(handles -> areFewAndOwn(call, session, handles))
                .flatMap(own -> own ? Outcome.OK : Outcome.refused(Fault.ACTION_PROHIBITED, Denial.NAME_IN_USE));
    }

    private Outcome<Boolean> areFewAndOwn(Call call, EdgeSession session, List<ObjectHandle> positions) {
        if (positions.size() > MAX_WITH_SAME_NAME) {
            return Outcome.done(false);
        }
        return read(call, session, FoundObjects.at(positions, true).handles())
                .flatMap(others -> areOwn(call, session, others));
    }

    /** Whether the application could have created each of these objects, or the key that it belongs to. */
    private Outcome<Boolean> areOwn(Call call, EdgeSession session, List<EdgeObject> objects) {
        for (EdgeObject object : objects) {
            if (!call.policy().permits(Right.CREATE, slot(session), object.attributes())) {
                Outcome<Boolean> related = isRelated(call, session, Set.of(Right.CREATE), object);
                if (!related.equals(Outcome.done(true))) {
                    return related;
                }
            }
        }
        return Outcome.done(true);
    }

    private static SlotId slot(EdgeSession session) {
        return session.handle().slot();
    }
}
