package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.ChangeRights;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides the changes of single objects, whichever key they belong to. Pure. */
public record ObjectDecisions(TokenKeys keys, long nowMillis) {
    /** Names are missing, because only the calling node knows the grants of other applications. */
    private static final Set<AttributeType> SET_BY_COMMAND = Set.of(
            AttributeType.VENDOR_METADATA,
            AttributeType.VENDOR_START_TIME,
            AttributeType.VENDOR_END_TIME,
            AttributeType.VENDOR_USAGE_LIMITS,
            AttributeType.SENSITIVE,
            AttributeType.EXTRACTABLE);

    /**
     * The attributes that a readable object has after a change, with its usage limits. The caller checks the grants.
     *
     * @param login of the application that asks
     */
    public Outcome<Attributes> changed(StoredObject object, Attributes changes, Optional<Role> login) {
        return changed(object.handle(), withLimits(object), changes, login);
    }

    private Outcome<Attributes> changed(
            ObjectHandle object, Attributes before, Attributes changes, Optional<Role> login) {
        TokenState state = keys.state();
        KeyValidity validity = KeyValidity.of(keys.effective(new Key.Part(object, before)));
        return ObjectRules.changed(before, changes)
                .flatMap(after -> Outcome.enforce(ObjectRules.checkTrust(before, after, login)
                                .or(() -> state.policy().keyPolicy().checkChange(before, after))
                                .or(() -> KeyDates.checkChange(before, after))
                                .or(() -> validity.checkChange(before, after, nowMillis)))
                        .map(_ -> after));
    }

    private Attributes withLimits(StoredObject object) {
        return keys.state()
                .lifecycles()
                .limitsOf(object.handle())
                .limits()
                .applyTo(keys.reader().read(object).orElseThrow());
    }

    /** Decides {@link KeyChange.SetAttributes} for an object that the requester sees. */
    Decision<TokenEvent> setAttributes(KeyAccess access, ObjectHandle handle, Attributes changes) {
        if (!SET_BY_COMMAND.containsAll(changes.asMap().keySet())) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        StoredObject object = keys.state().object(handle).orElseThrow();
        Attributes before = withLimits(object);
        if (changes.has(AttributeType.VENDOR_METADATA)
                && ObjectMetadata.of(changes).revision()
                        != ObjectMetadata.of(before).revision() + 1) {
            return Decision.refused(ObjectRefusal.OUTDATED);
        }
        return switch (changed(handle, before, changes, access.login().filter(Role.USER::equals))) {
            case Outcome.Refused<Attributes> refused -> Decision.refused(refused);
            case Outcome.Done<Attributes>(Attributes after) ->
                refusal(access, handle, before, after).orElseGet(() -> written(object, before, after));
        };
    }

    private Optional<Decision<TokenEvent>> refusal(
            KeyAccess access, ObjectHandle object, Attributes before, Attributes after) {
        if (!ChangeRights.areGranted(access.policy(), keys.state().slot(), before, after)) {
            return Optional.of(Decision.refused(ObjectRefusal.CHANGE_NOT_GRANTED));
        }
        if (ChangeRights.includeLifecycle(before, after) && !access.permits(Right.LIFECYCLE, object)) {
            return Optional.of(Decision.refused(KeyRefusal.NOT_GRANTED));
        }
        return keys.state().lifecycles().stopByOperator(object).map(Decision::<TokenEvent>refused);
    }

    /** The leader moves new limits from the attributes into its ledger before it writes them. */
    private Decision<TokenEvent> written(StoredObject object, Attributes before, Attributes after) {
        Attributes stored = KeyLimits.of(after).equals(KeyLimits.of(before)) ? KeyLimits.NONE.applyTo(after) : after;
        return Decision.accepted(
                new TokenEvent.AttributesChanged(List.of(keys.reader().withAttributes(object, stored))),
                new Result.Objects(List.of(object.handle())));
    }

    Decision<TokenEvent> markFetched(KeyAccess access, ObjectHandle object) {
        if (!access.permits(Right.CREATE, object) || !access.permits(Right.DESTROY, object)) {
            return Decision.refused(ObjectRefusal.CHANGE_NOT_GRANTED);
        }
        return keys.state().usage().isFetched(object)
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.ObjectFetched(object), Result.NOTHING);
    }

    /**
     * Reads the oldest candidates, and all that were created since the requester's search.
     *
     * @param newestBefore the counter of objects before the command
     */
    Outcome<Result> requireUnused(KeyAccess access, KeyChange.RequireUnused name, long newestBefore) {
        List<ObjectHandle> newer = candidates(name, name.searchedTo())
                .limit(KeyChange.RequireUnused.MAX_COMPARED + 1)
                .toList();
        Stream<ObjectHandle> older = name.searchedTo().equals(TokenKeys.START)
                ? Stream.empty()
                : candidates(name, TokenKeys.START).limit(KeyChange.RequireUnused.MAX_COMPARED);
        boolean isKnown = newer.size() <= KeyChange.RequireUnused.MAX_COMPARED
                && Stream.concat(newer.stream(), older)
                        .filter(it -> it.value() >>> 1 <= newestBefore && access.sees(it))
                        .flatMap(it -> keys.part(it).stream())
                        .allMatch(it -> name.others().contains(KeyChange.Revision.of(it.handle(), it.attributes())));
        return isKnown ? Outcome.done(Result.NOTHING) : Outcome.refused(ObjectRefusal.NAME_IN_DOUBT);
    }

    private Stream<ObjectHandle> candidates(KeyChange.RequireUnused name, ObjectHandle after) {
        return keys.reader().candidates(SearchDigests.ofName(name.name()), after);
    }
}
