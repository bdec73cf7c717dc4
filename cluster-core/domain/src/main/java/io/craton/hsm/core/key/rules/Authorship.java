package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.Restriction;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.KeyUser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets only its author or an operator lift a {@link Restriction}, whichever change would do so. Pure. */
record Authorship(TokenKeys keys, KeyUser by) {
    /** The decision with the event that records new authors, or a refusal. */
    Decision<TokenEvent> checked(Decision<TokenEvent> decision) {
        if (!(decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _))) {
            return decision;
        }
        Map<List<Restriction.Author>, List<ObjectHandle>> changed = new LinkedHashMap<>();
        for (Map.Entry<ObjectHandle, StateRecord> it : recordsAfter(events).entrySet()) {
            StateRecord after = it.getValue();
            StateRecord before =
                    keys.state().objects().containsKey(it.getKey()) ? recordOf(it.getKey()) : inherited(events, after);
            if (!Restriction.mayChange(by, before, after)) {
                return Decision.refused(KeyRefusal.SET_BY_OTHER);
            }
            List<Restriction.Author> authors = Restriction.authors(by, before, after);
            if (!authors.equals(after.authors())) {
                changed.computeIfAbsent(authors, _ -> new ArrayList<>()).add(it.getKey());
            }
        }
        return decision.followedBy(
                changed.entrySet().stream().map(it -> new TokenEvent.AuthorsRecorded(it.getValue(), it.getKey())));
    }

    private Map<ObjectHandle, StateRecord> recordsAfter(List<TokenEvent> events) {
        Map<ObjectHandle, StateRecord> after = new TreeMap<>();
        for (TokenEvent event : events) {
            if (event instanceof TokenEvent.HoldChanged it) {
                it.objects()
                        .forEach(object -> after.put(
                                object,
                                after.computeIfAbsent(object, this::recordOf).with(it.hold(), it.isPlaced())));
            } else if (event instanceof TokenEvent.ConstraintsChanged it) {
                it.entries()
                        .forEach(entry -> after.put(
                                entry.object(),
                                after.computeIfAbsent(entry.object(), this::recordOf)
                                        .with(entry.constraints())));
            }
        }
        return after;
    }

    /** What a new object has without a choice of its creator: Vault's protection, or what it takes over from the previous version. */
    private StateRecord inherited(List<TokenEvent> events, StateRecord created) {
        StateRecord previous = events.stream()
                .flatMap(it -> it instanceof TokenEvent.KeyRotated step ? step.versions().stream() : Stream.empty())
                .findFirst()
                .map(it -> recordOf(keys.versions().inSeries(it.series()).stream()
                        .filter(version -> version.stage() == Key.Stage.CURRENT)
                        .findFirst()
                        .orElse(it)
                        .key()))
                .orElse(null);
        if (previous == null) {
            KeyEdit protection =
                    new KeyEdit.DeletionProtection(created.constraints().ofKey().isDeletionProtected());
            return StateRecord.NONE.with(new Constraints(
                    KeyEdits.applied(List.of(protection), KeyConstraints.NONE), VersionConstraints.NONE));
        }
        KeyEdit permitted = new KeyEdit.PermittedOperations(
                previous.constraints().ofVersion().permitted());
        StateRecord passedOn = StateRecord.NONE
                .with(new Constraints(
                        previous.constraints().ofKey(),
                        KeyEdits.applied(List.of(permitted), VersionConstraints.NONE, 0)))
                .with(previous.authors());
        return passedOn.with(Restriction.authors(by, passedOn, passedOn));
    }

    private StateRecord recordOf(ObjectHandle object) {
        return keys.state().lifecycles().states().of(object);
    }
}
